# Writes each record at the end of its segment with `disk.write`.
def append(value: str) -> int:
    global next_offset
    line, used = to_line(value), size(bases[-1])
    if used > 0 and used + len(line) > SEGMENT_BYTES:
        bases.append(next_offset)
    disk.write(file_name(bases[-1]), line, at=size(bases[-1]))
    next_offset += 1
    return next_offset - 1


def read(offset: int) -> str | None:
    if not bases[0] <= offset < next_offset:
        return None
    base = bases[bisect.bisect_right(bases, offset) - 1]
    return values_of(base)[offset - base]


def expire(offset: int) -> None:
    while len(bases) > 1 and bases[1] <= offset:
        disk.delete(file_name(bases.pop(0)))


def recover() -> None:
    global next_offset
    next_offset = bases[-1] + len(values_of(bases[-1]))
