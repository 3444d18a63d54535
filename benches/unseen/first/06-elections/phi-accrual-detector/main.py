def record_heartbeat(peer: str) -> None:
    if peer in heard_at:
        samples = intervals[peer]
        gap = now() - heard_at[peer]
        normal = not suspects(peer)
        if normal and len(samples) == SAMPLES_MAX:
            samples.pop(0)
        if normal:
            samples.append(gap)
    else:
        intervals[peer] = list(FIRST_INTERVALS)
    heard_at[peer] = now()


def phi(peer: str) -> float:
    if peer not in heard_at:
        return 0.0
    samples = intervals[peer]
    spread = max(DEVIATION_MIN_MS, pstdev(samples))
    return phi_of((now() - heard_at[peer] - fmean(samples)) / spread)


def suspects(peer: str) -> bool:
    return phi(peer) >= THRESHOLD
