# Averages, spread and quantiles. CPython computes with exact fractions, so its last digit can differ.
from collections import Counter
from math import fsum, sqrt

StatisticsError = ValueError


def _points(data: Iterable, minimum: int = 1) -> list:
    points = list(data)
    if len(points) < minimum:
        raise StatisticsError(f"got {len(points)} data points, expected at least {minimum}")
    return points


def _divide(total: float, count: int) -> float:
    return total // count if isinstance(total, int) and total % count == 0 else total / count


def mean(data: Iterable) -> float:
    points = _points(data)
    total = sum(points)
    return _divide(fsum(points) if isinstance(total, float) else total, len(points))


def fmean(data: Iterable) -> float:
    return float(mean(data))


def median_low(data: Iterable) -> float:
    points = sorted(_points(data))
    return points[(len(points) - 1) // 2]


def median_high(data: Iterable) -> float:
    points = sorted(_points(data))
    return points[len(points) // 2]


def median(data: Iterable) -> float:
    points = sorted(data)
    return median_low(points) if len(points) % 2 else (median_low(points) + median_high(points)) / 2


def mode(data: Iterable) -> object:
    return Counter(_points(data)).most_common(1)[0][0]


def _variance(data: Iterable, correction: int, centre: float | None) -> float:
    points = _points(data, 1 + correction)
    count, total = len(points), sum(points)
    if centre is not None:
        return _divide(sum([(point - centre) ** 2 for point in points]), count - correction)
    # Scaling the deviations by `count` keeps integers exact.
    deviations = [count * point - total for point in points]
    return _divide(sum([each * each for each in deviations]), count * count * (count - correction))


def variance(data: Iterable, xbar: float | None = None) -> float:
    return _variance(data, 1, xbar)


def pvariance(data: Iterable, mu: float | None = None) -> float:
    return _variance(data, 0, mu)


def stdev(data: Iterable, xbar: float | None = None) -> float:
    return sqrt(variance(data, xbar))


def pstdev(data: Iterable, mu: float | None = None) -> float:
    return sqrt(pvariance(data, mu))


def quantiles(data: Iterable, *, n: int = 4, method: str = "exclusive") -> list[float]:
    if n < 1 or method not in ("exclusive", "inclusive"):
        raise StatisticsError("n must be at least 1, and method either 'exclusive' or 'inclusive'")
    points = sorted(_points(data))
    if len(points) == 1:
        return points * (n - 1)
    cuts = []
    for cut in range(1, n):
        # The position counts in steps of 1/n of the distance between two points.
        position = cut * (len(points) - 1) if method == "inclusive" else cut * (len(points) + 1) - n
        below = max(0, min(position // n, len(points) - 2))
        weight = position - below * n
        cuts.append((points[below] * (n - weight) + points[below + 1] * weight) / n)
    return cuts
