# These tuples work in `isinstance` and in annotations, but not as base classes.
from decimal import Decimal

Integral = Rational = (int,)
Real = (int, float)
Complex = (int, float, complex)
Number = (int, float, complex, Decimal)
