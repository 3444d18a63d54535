# Tests the patch `exception-objects`. CPython 3.12 passes these assertions too.
Refused = type("Refused", (KeyError, ValueError), {"__str__": lambda self: f"no {self.args[1]}"})


def raised(function, *args):
    try:
        function(*args)
    except BaseException as error:
        return error
    raise AssertionError("nothing was raised")


def throw(error, cause=None):
    raise error from cause


def while_handling():
    try:
        return {}[1, 2]
    except KeyError:
        return sorted([0], key=lambda _: 1 // 0)


error = Refused(1, "entry")
error.term = 3
assert raised(lambda: min([error], key=throw)) is error
assert (str(error), repr(error), error.__dict__) == ("no entry", "Refused(1, 'entry')", {"term": 3})
assert isinstance(error, LookupError) and isinstance(error, ValueError) and type(raised(throw, Refused)) is Refused
assert raised(throw, OSError(2, "gone"), error).__cause__ is error and str(OSError(2, "gone")) == "[Errno 2] gone"
chained = raised(while_handling)
assert type(chained) in (ZeroDivisionError,) and chained.__context__.args == ((1, 2),)
assert (ValueError.__name__, str(KeyError("a")), str(ValueError(1, 2))) == ("ValueError", "'a'", "(1, 2)")
assert str(raised(throw, 5)) == "exceptions must derive from BaseException"
error.add_note("a note")
assert error.__notes__ == ["a note"]
