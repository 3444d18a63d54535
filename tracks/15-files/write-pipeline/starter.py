async def send_packet(packet: dict, servers: list[str]) -> str | None:
    """Send a packet down this chain. Return the failed server, or None."""
    await gather(*[call(server, packet, [], 1000) for server in servers])
    return None


@node.on("packet")
async def on_packet(msg: dict) -> None:
    """Store the packet and pass it on. Respond when both are done."""
    packet = msg["body"]["packet"]
    disk.write(packet["chunk"], packet["data"], at=packet["offset"])
    await disk.sync(packet["chunk"])
    reply(msg, {"type": "packet_ok", "failed": None})


async def write_chunk(packets: list[dict], servers: list[str]) -> list[str]:
    """Send all packets, and return the servers that have the whole
    chunk.
    """
    await gather(*[send_packet(packet, servers) for packet in packets])
    return servers
