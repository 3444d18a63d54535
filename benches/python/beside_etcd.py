"""Measures writes to a store on CPython beside etcd: python3 beside_etcd.py FOLDER ETCD

FOLDER is a saved folder of raft-store, and ETCD is etcd's program. Each store gets three nodes on loopback and empty disks.
Both get the same closed loop of writes at their leader, which reaches etcd through its JSON gateway.
"""
import asyncio
import base64
import json
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Awaitable, Callable

HOST, SECONDS, KEYS, VALUE = "127.0.0.1", 10, 100, "v" * 100
PORTS = {"n1": 24101, "n2": 24102, "n3": 24103}
Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]
# This takes a connection, its node, and a key to write. Without a key, it asks whether the node leads.
Call = Callable[[Connection, str, str | None], Awaitable[bool]]


async def call_store(connection: Connection, node: str, key: str | None) -> bool:
    reader, writer = connection
    body = {"type": "write", "key": key, "value": VALUE} if key else {"type": "leader"}
    writer.write(json.dumps({"src": f"c{id(writer)}", "dest": node, "body": {**body, "msg_id": 1}}).encode() + b"\n")
    response = json.loads(await reader.readline())["body"]
    return response["type"] == "write_ok" if key else response["leader"] == node


async def call_etcd(connection: Connection, node: str, key: str | None) -> bool:
    reader, writer = connection
    path, fields = ("kv/put", {"key": key, "value": VALUE}) if key else ("maintenance/status", {})
    body = json.dumps({name: base64.b64encode(text.encode()).decode() for name, text in fields.items()})
    writer.write(f"POST /v3/{path} HTTP/1.1\r\nHost: {HOST}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
    [length] = re.findall(rb"Content-Length: (\d+)", await reader.readuntil(b"\r\n\r\n"))
    response = json.loads(await reader.readexactly(int(length)))
    return "header" in response if key else response["leader"] == response["header"]["member_id"]


async def write_in_loop(call: Call, leader: str, latencies: list[float]) -> None:
    connection = await asyncio.open_connection(HOST, PORTS[leader])
    end = time.monotonic() + SECONDS
    while (start := time.monotonic()) < end:
        assert await call(connection, leader, f"k{len(latencies) % KEYS}"), "a write has failed"
        latencies.append(1000 * (time.monotonic() - start))


async def measure(name: str, call: Call) -> None:
    await asyncio.sleep(5)
    [leader] = [node for node, port in PORTS.items() if await call(await asyncio.open_connection(HOST, port), node, None)]
    for clients in (1, 32):
        latencies: list[float] = []
        await asyncio.gather(*[write_in_loop(call, leader, latencies) for _ in range(clients)])
        percentiles = statistics.quantiles(latencies, n=100)
        print(f"| {name} | {clients} | {len(latencies) / SECONDS:,.0f} | {percentiles[49]:.1f} ms | {percentiles[98]:.1f} ms |")


def etcd_command(node: str) -> list[str]:
    peers = {name: f"http://{HOST}:{port + 10}" for name, port in PORTS.items()}
    clients = f"http://{HOST}:{PORTS[node]}"
    return [
        str(Path(sys.argv[2]).resolve()), f"--name={node}", f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}",
        f"--listen-peer-urls={peers[node]}", f"--initial-advertise-peer-urls={peers[node]}",
        "--initial-cluster=" + ",".join(f"{name}={url}" for name, url in peers.items()),
    ]


def run(name: str, call: Call, command: Callable[[str], list[str]]) -> None:
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(sys.argv[1], folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("data"))
        ports = "".join(f"{node} = {port}\n" for node, port in PORTS.items())
        Path(folder, "cluster.toml").write_text(f'files = ["program.py"]\n[nodes]\n{ports}')
        nodes = [subprocess.Popen(command(node), cwd=folder, stderr=subprocess.DEVNULL) for node in PORTS]
        try:
            asyncio.run(asyncio.wait_for(measure(name, call), 6 * SECONDS))
        finally:
            for process in nodes:
                process.kill()
                process.wait()


run("our store", call_store, lambda node: [sys.executable, "-m", "sim", "node", node])
run("etcd", call_etcd, etcd_command)
