# Infinite loops that only the limit on instructions can stop.
# cases.rs describes the format.

#### a loop in a handler
#> a handler didn't end
@node.on("add")
def add(msg):
    while True:
        pass

#### a very long range
#> a handler didn't end
@node.on("add")
def add(msg):
    for i in range(10**12):
        if i < 0:
            log(i)

#### a loop at the top level
#> a handler didn't end
while True:
    pass

#### a loop in a start handler
#> a handler didn't end
@node.start
async def begin():
    await sleep(5)
    while True:
        pass

#### a loop in a timer
#> a handler didn't end
@node.start
def begin():
    every(10, tick)

def tick():
    while True:
        pass

#### a loop in a view
#> a handler didn't end
@node.view
def look():
    while True:
        pass

#### a loop whose exceptions are all caught
#> a handler didn't end
@node.on("add")
def add(msg):
    while True:
        try:
            while True:
                pass
        except BaseException:
            pass

#### a loop in a finally
#> a handler didn't end
@node.on("add")
def add(msg):
    try:
        raise ValueError("x")
    finally:
        while True:
            pass

#### a loop that prints
#> a handler didn't end
@node.on("add")
def add(msg):
    while True:
        print("again")

#### recursion that catches RecursionError
#- a handler didn't end
@node.on("add")
def add(msg):
    def deeper():
        try:
            deeper()
        except RecursionError:
            pass
        deeper()
    deeper()

#### recursion in an except block, which chains all its exceptions as in CPython
#- ran out of memory
@node.on("add")
def add(msg):
    def deeper():
        try:
            deeper()
        except RecursionError:
            deeper()
    deeper()

#### a sum over a huge range
#- a handler didn't end
@node.on("add")
def add(msg):
    sum(range(10**12))
