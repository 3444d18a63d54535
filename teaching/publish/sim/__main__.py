"""Starts `python3 -m sim`, and also `python3 PATH/sim` from any other folder."""
import os
import sys

if not __package__:
    sys.path[0] = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))

from sim.commands import main

sys.exit(main())
