def may_start(candidate):
    if candidate < state["min_release"]:
        return False
    return candidate - state["cluster_version"] <= 1


async def on_step(step, version):
    if release < version:
        return False
    field = {"fence": "min_release", "activate": "cluster_version"}.get(step)
    if field is not None:
        state[field] = max(state[field], version)
    await save_state()
    return True


async def finalize(version):
    names = sorted(node.ids, reverse=True)
    for step in ["validate", "fence"]:
        for name in names:
            if not await ask(name, step, version):
                return False
    while names:
        answers = await gather(*[ask(n, "activate", version) for n in names])
        names = [n for n, ok in zip(names, answers) if not ok]
    return True
