# Calls a task's picture function whenever the host has news. ./mod.rs passes the function to `_sim_picture_loop`.


class _SimRun:
    def __init__(self) -> None:
        self.now = 0.0
        self.nodes = {}
        self.services = {}
        self.crashed = {}
        self.messages = []
        self.operations = []
        self.segments = []

    def files(self, name: str) -> dict:
        return _sim_picture_files(name)

    def clock(self, name: str) -> float:
        return _sim_picture_clocks(name)[0]

    def wall_clock(self, name: str) -> float:
        return _sim_picture_clocks(name)[1]


_sim_picture_functions = []


async def _sim_picture_loop(function: Any) -> None:
    run = _SimRun()
    known = {}
    while True:
        run.now, states, records = await _sim_picture_next()
        for name, place, variables in states:
            last = known[name][1] if name in known else {}
            known[name] = (place, last if variables is None else variables)
        run.nodes, run.services, run.crashed = [
            {name: state[1] for name, state in known.items() if state[0] == place}
            for place in ("nodes", "services", "crashed")
        ]
        for table, index, fields in records:
            rows = getattr(run, table)
            if index < len(rows):
                rows[index].update(fields)
            else:
                rows.append(fields)
        try:
            _sim_picture_result(function(run))
        except Exception as error:
            _sim_picture_error(f"{type(error).__name__}: {error}")
