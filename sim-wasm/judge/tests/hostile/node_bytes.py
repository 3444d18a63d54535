# Invalid calls of pack, unpack, compress and decompress.
# cases.rs describes the format.

#### packing a negative number
#> pack: number is 0 or more, not -1
@node.on("add")
def add(msg):
    pack(-1, 4)

#### packing a number that exceeds the width
#> ValueError: pack: 256 does not fit into 1 bytes
@node.on("add")
def add(msg):
    pack(256, 1)

#### packing a number of more than 64 bits
#> pack: number is out of range: it has 64 bits or more
@node.on("add")
def add(msg):
    pack(2**64, 8)

#### packing a huge number
#> pack: number is out of range: it has 64 bits or more
@node.on("add")
def add(msg):
    pack(10**100000, 8)

#### packing into zero bytes
#> pack: width, a number of bytes, is 1 to 8, not 0
@node.on("add")
def add(msg):
    pack(1, 0)

#### packing into too many bytes
#> pack: width, a number of bytes, is 1 to 8, not 16
@node.on("add")
def add(msg):
    pack(1, 16)

#### packing without a width
#> pack: width, a number of bytes, is a whole number, not nothing
@node.on("add")
def add(msg):
    pack(1)

#### packing a string
#> pack: number is a whole number, not "1"
@node.on("add")
def add(msg):
    pack("1", 1)

#### packing a fraction
#> pack: number is a whole number, not 0.5
@node.on("add")
def add(msg):
    pack(0.5, 1)

#### unpacking a string
#> unpack: what is unpacked is bytes, not "abcd"
@node.on("add")
def add(msg):
    unpack("abcd")

#### unpacking nothing
#> ValueError: unpack: a packed number has 1 to 8 bytes, not 0
@node.on("add")
def add(msg):
    unpack(b"")

#### unpacking too much
#> ValueError: unpack: a packed number has 1 to 8 bytes, not 9
@node.on("add")
def add(msg):
    unpack(b"123456789")

#### compressing a dict
#> compress: data is text or bytes, not {}
@node.on("add")
async def add(msg):
    await compress({})

#### compressing too much
#> compress: the length of the data is at least 0 and at most 16777216
@node.on("add")
async def add(msg):
    await compress(b"x" * 17_000_000)

#### compressing without await
#> `compress` was called without `await`
@node.on("add")
async def add(msg):
    compress("x")

#### decompressing a string
#> decompress: data is bytes, not "x"
@node.on("add")
async def add(msg):
    await decompress("x")

#### decompressing garbage
#> ValueError: decompress: this is not the output of compress()
@node.on("add")
async def add(msg):
    await decompress(b"garbage that was never folded")

#### decompressing truncated data
#> ValueError: decompress: this is not the output of compress()
@node.on("add")
async def add(msg):
    await decompress((await compress("x" * 1000))[:-1])

#### decompressing nothing
#> ValueError: decompress: this is not the output of compress()
@node.on("add")
async def add(msg):
    await decompress(b"")

#### decompressing a bomb
#> ValueError: decompress: this decompresses to more than the 1000 bytes allowed
@node.on("add")
async def add(msg):
    await decompress(await compress(b"x" * 1_000_000), limit=1000)

#### a negative limit
#> decompress: limit, a number of bytes, is 0 to 16777216, not -1
@node.on("add")
async def add(msg):
    await decompress(await compress("x"), limit=-1)

#### compressing in an infinite loop
#> it made more than 200,000 calls without waiting
@node.on("add")
async def add(msg):
    data = b"x" * 1_000_000
    while True:
        compress(data)
