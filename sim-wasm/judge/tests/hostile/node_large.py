# Data that exceeds a size limit. These cases run alone, because the memory limit covers the whole process.
# cases.rs describes the format.

#### forty megabytes written to a file
#> OSError: the disk is full
@node.on("add")
def add(msg):
    disk.write("log", b"x" * 40_000_000)

#### a hundred megabytes written to a file
#> OSError: the disk is full
@node.on("add")
def add(msg):
    disk.write("log", b"x" * 100_000_000)

#### forty megabytes written to a connection, without a pause
#> it made more than 200,000 calls without waiting
@node.accept
async def serve(conn):
    await sleep(10000)

@node.on("add")
async def add(msg):
    conn = await connect("n2")
    data = b"x" * 40_000_000
    while data:
        data = data[conn.write(data):]

#### a hundred megabytes written to a connection
#> ValueError: 65536 were taken
@node.accept
async def serve(conn):
    await sleep(10000)

@node.on("add")
async def add(msg):
    conn = await connect("n2")
    taken = conn.write(b"x" * 100_000_000)
    raise ValueError(f"{taken} were taken")

#### forty megabytes hashed
#> ValueError: hashed
@node.on("add")
def add(msg):
    raise ValueError("hashed " + crypto.hex(crypto.sha256(b"x" * 40_000_000)))

#### forty megabytes compressed
#> compress: the length of the data is at least 0 and at most 16777216
@node.on("add")
async def add(msg):
    await compress(b"x" * 40_000_000)
