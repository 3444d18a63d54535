# Tests the patch `positional-replace`. CPython 3.12 passes these assertions too.
from datetime import date, datetime

assert datetime(2020, 1, 2).replace(2021, 3, hour=4) == datetime(2021, 3, 2, 4)
assert date(2020, 1, 2).replace(2021) == date(2021, 1, 2)
