# Test cases with the common assertions. A failure shows its exception, but no traceback.
import sys
from collections.abc import Callable
from typing import Any


class _Raises:
    def __init__(self, kind: Any) -> None:
        self.kind = kind

    def __enter__(self) -> "_Raises":
        return self

    def __exit__(self, kind: type | None, error: object, traceback: object) -> bool:
        if kind is None:
            exc_type = self.kind
            raise AssertionError(f"{exc_type.__name__} not raised")
        self.exception = error
        return isinstance(error, self.kind)


def _assertion(holds: Callable, failure: str) -> Callable:
    count = failure.count("{")

    def check(self: object, *args: object, msg: object = None) -> None:
        if not holds(*args[:count]):
            note = args[count] if args[count:] else msg
            raise AssertionError(failure.format(*args) + (f" : {note}" if note else ""))

    return check


class TestCase:
    assertEqual = _assertion(lambda a, b: a == b, "{!r} != {!r}")
    assertListEqual = assertDictEqual = assertSetEqual = assertTupleEqual = assertEqual
    assertNotEqual = _assertion(lambda a, b: a != b, "{!r} == {!r}")
    assertTrue = _assertion(lambda a: a, "{!r} is not true")
    assertFalse = _assertion(lambda a: not a, "{!r} is not false")
    assertIs = _assertion(lambda a, b: a is b, "{!r} is not {!r}")
    assertIsNone = _assertion(lambda a: a is None, "{!r} is not None")
    assertIsNotNone = _assertion(lambda a: a is not None, "unexpectedly {!r}")
    assertIn = _assertion(lambda a, b: a in b, "{!r} not found in {!r}")
    assertNotIn = _assertion(lambda a, b: a not in b, "{!r} unexpectedly found in {!r}")
    assertIsInstance = _assertion(lambda a, b: isinstance(a, b), "{!r} is not an instance of {!r}")
    assertLess = _assertion(lambda a, b: a < b, "{!r} not less than {!r}")
    assertLessEqual = _assertion(lambda a, b: a <= b, "{!r} not less than or equal to {!r}")
    assertGreater = _assertion(lambda a, b: a > b, "{!r} not greater than {!r}")
    assertGreaterEqual = _assertion(lambda a, b: a >= b, "{!r} not greater than or equal to {!r}")

    def __init__(self, methodName: str = "runTest") -> None:
        self._testMethodName = methodName

    @classmethod
    def setUpClass(cls) -> None:
        pass

    @classmethod
    def tearDownClass(cls) -> None:
        pass

    def setUp(self) -> None:
        pass

    def tearDown(self) -> None:
        pass

    def fail(self, msg: object = None) -> None:
        raise AssertionError(msg)

    def assertAlmostEqual(self, a: float, b: float, places: int = 7, msg: object = None, delta: float | None = None) -> None:
        if abs(a - b) > delta if delta is not None else round(abs(a - b), places) != 0:
            self.fail(msg or f"{a!r} != {b!r}")

    def assertRaises(self, kind: object, function: Callable | None = None, *args: object, **kwargs: object) -> object:
        if function is None:
            return _Raises(kind)
        with _Raises(kind):
            function(*args, **kwargs)


def _failure(case: TestCase, name: str) -> Exception | None:
    try:
        case.setUp()
        try:
            getattr(case, name)()
        finally:
            case.tearDown()
    except Exception as error:
        return error
    return None


def main(*, exit: bool = True, verbosity: int = 1, argv: object = None) -> None:
    count, failures = 0, []
    for cls in sorted(getattr(TestCase, "_sim_heirs")[1:], key=lambda cls: cls.__name__):
        cls.setUpClass()
        for name in sorted({name for base in cls._sim_mro for name in base._sim_own if name.startswith("test")}):
            count += 1
            if (error := _failure(cls(name), name)) is not None:
                failures.append(f"FAIL: {cls.__name__}.{name}: {type(error).__name__}: {error}")
        cls.tearDownClass()
    verdict = f"FAILED (failures={len(failures)})" if failures else "OK"
    print(*failures, f"Ran {count} test{'s' * (count != 1)}", verdict, sep="\n", file=sys.stderr)
    if exit:
        sys.exit(1 if failures else 0)
