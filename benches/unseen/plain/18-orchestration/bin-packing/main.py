def fits(i, m):
    if i.service in m.services:
        return False
    return i.cpu <= m.free_cpu and i.memory <= m.free_memory


def place(instances, machines):
    result = {}
    order = sorted(instances, key=lambda i: -max(i.cpu / CPU, i.memory / MEMORY))
    for i in order:
        options = [m for m in machines if fits(i, m)]
        if not options:
            continue
        m = options[0]
        m.free_cpu -= i.cpu
        m.free_memory -= i.memory
        m.services.add(i.service)
        result[i.name] = m.name
    return result
