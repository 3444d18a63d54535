# fails: applied-once
# why: Your server keeps the latest 8 responses, but a copy can arrive after its response was deleted. Ignore all requests below `done_below`.
def once(client, incarnation, seq, done_below, run):
    answers = windows.setdefault(client, {})
    key = f"{incarnation} {seq}"
    if key not in answers:
        answers[key] = run()
        windows[client] = dict(list(answers.items())[-8:])
    return answers[key]
