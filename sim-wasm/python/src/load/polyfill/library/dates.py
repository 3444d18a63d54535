# Methods of `date` and `datetime` that the interpreter lacks or can't pass as values. The local time zone is UTC.
import time
from datetime import date, datetime, timedelta, timezone

_MICROSECONDS = {
    "days": 86400_000_000,
    "seconds": 1_000_000,
    "microseconds": 1,
    "milliseconds": 1000,
    "minutes": 60_000_000,
    "hours": 3600_000_000,
    "weeks": 604800_000_000,
}


def _duration(*args: float, **amounts: float) -> timedelta:
    if not any([isinstance(amount, float) for amount in (*args, *amounts.values())]):
        return timedelta(*args, **amounts)
    # This checks the arguments.
    timedelta(*[0 for _ in args], **dict.fromkeys(amounts, 0))
    whole, rest = 0, 0.0
    for unit, amount in [*zip(_MICROSECONDS, args), *amounts.items()]:
        fraction = (amount - int(amount)) * _MICROSECONDS[unit]
        whole += int(amount) * _MICROSECONDS[unit] + int(fraction)
        rest += fraction - int(fraction)
    # A tie goes to the even total.
    return timedelta(microseconds=whole - whole % 2 + round(whole % 2 + rest))


def with_fractions(function: Callable) -> Callable:
    return _duration if function is timedelta else function


class _Dates:
    def __init__(self, value: Any) -> None:
        self.value = value
        self.has_time = value is datetime or isinstance(value, datetime)

    def _at(self, since_1970: timedelta, tz: timezone | None) -> Any:
        moment = datetime(1970, 1, 1) + since_1970
        if not self.has_time:
            return moment.date()
        return moment if tz is None else moment.replace(tzinfo=timezone.utc).astimezone(tz)

    def now(self, tz: timezone | None = None) -> Any:
        return self._at(timedelta(microseconds=round(time.time() * 1e6)), tz)

    def fromtimestamp(self, timestamp: float, tz: timezone | None = None) -> Any:
        return self._at(_duration(seconds=timestamp), tz)

    today = now
    utcnow = now
    utcfromtimestamp = fromtimestamp

    def fromordinal(self, day: int) -> Any:
        return self._at(timedelta(days=day - 719163), None)

    def toordinal(self) -> int:
        return (date(self.value.year, self.value.month, self.value.day) - date(1, 1, 1)).days + 1

    def timetuple(self) -> tuple:
        return time.strptime(self.value.strftime("%Y-%m-%d %H:%M:%S"), "%Y-%m-%d %H:%M:%S")


def extend(value: object) -> object:
    return _Dates(value) if value is date or value is datetime or isinstance(value, date) else value
