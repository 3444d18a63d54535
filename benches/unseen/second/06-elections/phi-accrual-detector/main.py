def record_heartbeat(peer: str) -> None:
    if peer not in heard_at:
        intervals[peer] = list(FIRST_INTERVALS)
    elif not suspects(peer):
        intervals[peer].append(now() - heard_at[peer])
        intervals[peer] = intervals[peer][-SAMPLES_MAX:]
    heard_at[peer] = now()


def phi(peer: str) -> float:
    if peer not in heard_at:
        return 0
    samples = intervals[peer]
    deviation = max(pstdev(samples), DEVIATION_MIN_MS)
    silence = now() - heard_at[peer]
    return phi_of((silence - fmean(samples)) / deviation)


def suspects(peer: str) -> bool:
    return phi(peer) >= THRESHOLD
