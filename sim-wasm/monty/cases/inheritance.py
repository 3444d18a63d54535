# Tests the patch `inheritance`. CPython 3.12 passes these assertions too.
Root = type("Root", (), {"name": lambda self: "root", "limit": 1})
Left = type("Left", (Root,), {})
Right = type("Right", (Root,), {"name": lambda self: "right"})
Both = type("Both", (Left, Right), {})


def raised(function, *args):
    try:
        function(*args)
    except BaseException as error:
        return error
    raise AssertionError("nothing was raised")


assert Both.__mro__ == (Both, Left, Right, Root, object) and Both.__bases__ == (Left, Right)
assert Both().name() == "right" and isinstance(Both(), Root) and not isinstance(Left(), (Right, int))
Root.limit = 2
assert Both().limit == Both.limit == 2 and "limit" not in Both.__dict__
assert isinstance(Both, type) and not isinstance(Both(), type)
assert type(raised(type, "Wrong", (Root, Left), {})) is TypeError
match [Both()]:
    case [Root(limit=2)]:
        pass
    case _:
        raise AssertionError("a pattern accepts subclasses")
