# fails: no-needless-resend
# why: Your gateway repeats every packet after the first failed one, although later ones can succeed. Repeat only those that failed.
async def write_chunk(packets: list[dict], servers: list[str]) -> list[str]:
    while packets and servers:
        failed = await gather(*[send_packet(p, servers) for p in packets])
        packets = [p for i, p in enumerate(packets) if any(failed[:i + 1])]
        servers = [server for server in servers if server not in failed]
    return servers
