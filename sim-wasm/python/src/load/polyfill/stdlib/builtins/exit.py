# The short forms of `sys.exit`.
import sys

exit = sys.exit
quit = sys.exit
