# `async with`, `async for` and their comprehensions. The snippets don't wait, so they run at the top level of any file.

## async with enters in order, exits in reverse, and can swallow an exception
import asyncio
class Door:
    def __init__(self, name, swallows=False):
        self.name, self.swallows = name, swallows
    async def __aenter__(self):
        print("open", self.name)
        return self.name * 2
    async def __aexit__(self, kind, error, traceback):
        print("close", self.name, repr(error))
        return self.swallows
async def main():
    async with Door("a", True) as a, Door("b") as b:
        raise ValueError(a + b)
    async  with (
        Door("c") as c,
    ): return c
print(asyncio.run(main()))
#> open a
#> open b
#> close b ValueError('aabb')
#> close a ValueError('aabb')
#> open c
#> close c None
#> cc

## async for has break, continue, else, targets of any kind and comprehensions
import asyncio
class Pairs:
    def __init__(self, count):
        self.count, self.last = count, 0
    def __aiter__(self):
        return self
    async def __anext__(self):
        if self.last == self.count:
            raise StopAsyncIteration
        self.last += 1
        return self.last, self.last ** 2
async def main():
    seen = {}
    async for number, seen["square"] in Pairs(3):  # a comment
        if number == 2:
            continue
        async for inner, _ in (Pairs(9)):
            if inner == 2:
                break
        else:
            print("never")
        print(number, inner, seen)
    else:
        print("else", number)
    async for pair in Pairs(2): print(pair); print("same line")
    print([a * b async for a, _ in Pairs(3) if a > 1 async for b, _ in Pairs(a)])
    print({a: b async for a, b in Pairs(2)}, {b async for _, b in Pairs(1)})
    pairs = aiter(Pairs(1))
    print(await anext(pairs), await anext(pairs, "end"))
asyncio.run(main())
#> 1 2 {'square': 1}
#> 3 2 {'square': 9}
#> else 3
#> (1, 1)
#> same line
#> (2, 4)
#> same line
#> [2, 4, 3, 6, 9]
#> {1: 1, 2: 4} {1}
#> (1, 1) end

## asyncio's TimeoutError is the built-in one
import asyncio
print(asyncio.TimeoutError is TimeoutError)
#> True
