def parse_headers(lines: list[str]) -> dict[str, str]:
    headers: dict[str, str] = {}
    for line in lines:
        match = HEADER_LINE.fullmatch(line)
        if not match:
            raise ValueError(f"bad header line: {line!r}")
        name, value = match[1].lower(), match[2].strip(" \t")
        if name in headers:
            if name == "host":
                raise ValueError("more than one host")
            value = f"{headers[name]}, {value}"
        headers[name] = value
    if "host" not in headers:
        raise ValueError("no host")
    return headers


def body_length(headers: dict[str, str]) -> int:
    length = headers.get("content-length", "0")
    if "transfer-encoding" in headers or not re.fullmatch("[0-9]+", length):
        raise ValueError("unclear length")
    return int(length)


def parse(buffer: bytes) -> tuple[dict, bytes] | None:
    head, empty_line, rest = buffer.partition(b"\r\n\r\n")
    if not empty_line:
        return None
    lines = head.decode().split("\r\n")
    match = REQUEST_LINE.fullmatch(lines[0])
    if not match:
        raise ValueError(f"bad request line: {lines[0]!r}")
    headers = parse_headers(lines[1:])
    length = body_length(headers)
    if len(rest) < length:
        return None
    request = {"method": match[1], "path": match[2], "headers": headers}
    return {**request, "body": rest[:length]}, rest[length:]
