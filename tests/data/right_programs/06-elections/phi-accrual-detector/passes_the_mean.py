# Computes the mean once per heartbeat, and passes it to `pstdev`.
model: dict[str, tuple[float, float]] = {}


def record_heartbeat(peer: str) -> None:
    samples = intervals.setdefault(peer, list(FIRST_INTERVALS))
    if peer in heard_at and not suspects(peer):
        samples.append(now() - heard_at[peer])
        del samples[:-SAMPLES_MAX]
    mean = fmean(samples)
    model[peer] = mean, max(DEVIATION_MIN_MS, pstdev(samples, mean))
    heard_at[peer] = now()


def phi(peer: str) -> float:
    if peer not in model:
        return 0.0
    mean, deviation = model[peer]
    return phi_of((now() - heard_at[peer] - mean) / deviation)


def suspects(peer: str) -> bool:
    return phi(peer) >= THRESHOLD
