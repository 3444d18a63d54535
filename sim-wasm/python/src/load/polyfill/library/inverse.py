# `pow` with a negative exponent and a modulus, by the extended Euclidean algorithm.
def pow_(base: int, exponent: int, modulus: int | None) -> int:
    if not modulus or exponent >= 0:
        return pow(base, exponent, modulus)
    a, b, inverse, following = base % modulus, modulus, 1, 0
    while b:
        a, b, inverse, following = b, a % b, following, inverse - a // b * following
    if a not in (1, -1):
        raise ValueError("base is not invertible for the given modulus")
    return pow(inverse * a, -exponent, modulus)
