# fails: latency
# why: Your node sends only one batch per flush, so the other values wait. Send as many batches as the due values need.
def flush():
    for neighbour, waiting in outbox.items():
        due = [value for value, sent_at in waiting.items() if sent_at is None or now() - sent_at >= TIMEOUT_MS]
        for start in [0] if due else []:
            batch = due[start : start + BATCH_MAX]
            send(neighbour, {"type": "gossip", "messages": batch})
            for value in batch:
                waiting[value] = now()
