def on_progress(job, done):
    if done <= job.done:
        return
    job.done = done
    job.progress_at = now()


def sweep():
    t = now()
    for job in reversed(running):
        if job.reason is not None:
            if t - job.terminated_at >= GRACE_MS:
                signal(job, "SIGKILL")
            continue
        late = t - job.started_at >= job.limit_ms
        stuck = t - job.progress_at >= STALL_MS
        if late or stuck:
            job.reason = "TIMEOUT" if late else "STALLED"
            job.terminated_at = t
            signal(job, "SIGTERM")


def on_exit(job, code):
    outcome = "COMPLETED" if code == 0 else "FAILED"
    release(job, job.reason or outcome)
