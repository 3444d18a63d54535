# Programs that allocate without bound. They run alone, because the limit covers the whole process.
# cases.rs describes the format.

#### a list that doubles
#> the program ran out of memory
@node.on("add")
def add(msg):
    v = [0]
    while True:
        v = v + v

#### a string that doubles
#> the program ran out of memory
@node.on("add")
def add(msg):
    v = "x"
    while True:
        v = v + v

#### a dict that grows
#> the program ran out of memory
seen = {}

@node.on("add")
def add(msg):
    while True:
        seen[len(seen)] = "x" * 10000

#### a caught MemoryError
#> the program ran out of memory
@node.on("add")
def add(msg):
    while True:
        try:
            v = "x" * 10**12
        except BaseException:
            pass

#### a list multiplied
#> the program ran out of memory
v = [0] * 10**12

#### a number too large
#> the program ran out of memory
@node.on("add")
def add(msg):
    1 << 10**12

#### a format too wide
#> the program ran out of memory
@node.on("add")
def add(msg):
    log(f"{1:>1000000000000}")

#### a very long text in a message
#> a message cannot hold that much text
@node.on("add")
def add(msg):
    send("n2", {"v": "x" * 20000000})

#### a very long exception
#> ValueError: xxx
@node.on("add")
def add(msg):
    raise ValueError("x" * 20000000)
