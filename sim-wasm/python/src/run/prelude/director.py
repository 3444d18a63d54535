# The Python half of the scenario API. Internal names start with `_sim_`. Those that are not defined here are
# host functions (see ../director/functions.rs). That file also generates the objects `net`, `fault`, `clock`,
# `crypto`, `disks`, `streams`, `schedule`, `trace` and `workload`.
import asyncio as _sim_asyncio
import random as _sim_random

ConnectionError = IsADirectoryError
ConnectionError.__name__ = "ConnectionError"

_sim_scenarios = {}
_sim_actors = {}
_sim_tasks = []
_sim_response_checks = {}


def _sim_name_of(function):
    return str(function).split("'")[1]


def _sim_scenario(title, checks=(), seeds=3):
    def register(function):
        name = _sim_declare(_sim_name_of(function), title, list(checks), seeds)
        _sim_scenarios[name] = function
        return function

    return register


def _sim_hunt(name, title, checks, play, *arguments, weight=1):
    if not str(name).replace("_", "").isalnum() or name in _sim_scenarios:
        raise ValueError(f"hunt: {name!r} must be a new name of letters, digits and underscores")
    if weight not in range(1, 101):
        raise ValueError("hunt: `weight` must be a whole number from 1 to 100")
    _sim_scenarios[_sim_declare_hunt(name, title, list(checks), weight)] = lambda: play(*arguments)


class _SimSearch:
    def __init__(self):
        self._requests = []
        self._properties = []

    def __call__(self, title, crashes=0, drops=0, duplicates=0, timers=0, moves=100, remember=()):
        def register(function):
            async def run():
                if type(function()).__name__ == "coroutine":
                    raise TypeError("@search goes above a plain function, without `async`")
                await self._serve([crashes, drops, duplicates, timers, moves], list(remember))

            _sim_scenarios[_sim_declare_search(_sim_name_of(function), title)] = run
            return function

        return register

    def request(self, client, node, body, first=False):
        self._requests.append({"client": client, "node": node, "body": body, "first": first})

    def always(self, name, holds, reason):
        self._properties.append(("always", name, holds, reason))

    def sometimes(self, name, holds, reason):
        self._properties.append(("sometimes", name, holds, str(reason)))

    def eventually(self, name, holds, reason):
        self._properties.append(("eventually", name, holds, reason))

    # The host first gets the setup. For each state, it then gets a list with None for a property that holds, and the
    # reason for one that doesn't.
    async def _serve(self, bounds, remember):
        properties = [{"kind": kind, "name": name} for kind, name, _, _ in self._properties]
        output = {"bounds": bounds, "remember": remember, "requests": self._requests, "properties": properties}
        while True:
            state = await _sim_next_state(output)
            output = []
            for _, _, holds, reason in self._properties:
                output.append(None if holds(state) else reason if isinstance(reason, str) else str(reason(state)))


def _sim_constant(ms):
    return ["constant", ms, ms]


def _sim_uniform(low, high):
    return ["uniform", low, high]


def _sim_exponential(mean):
    return ["exponential", mean, mean]


class _SimOp:
    def __init__(self, client, node, body, invoke_event, sent_at):
        self.client = client
        self.node = node
        self.request = body
        # Scenarios may read `asked` and `answered`: the events of the invocation and the completion.
        self.asked = invoke_event
        self.sent_at = sent_at
        self.answered = None
        self.done_at = None
        self.body = None
        self.ok = False
        self.code = 0
        self.events = [invoke_event]

    def complete(self, body, event, at):
        self.body = body
        self.answered = event
        self.done_at = at
        self.events.append(event)
        if body is not None:
            self.ok = body.get("type") != "error"
            self.code = None if self.ok else body.get("code")
            self._check_response()

    def _check_response(self):
        for name, find_problem in _sim_response_checks.items():
            problem = find_problem(self)
            if problem:
                _sim_check_object(name, False, problem, self)
                _sim_give_up()
                # The run has ended, so no report shows this. It keeps the caller from reading the response.
                raise RuntimeError(problem)

    def took(self):
        return self.done_at - self.sent_at


class _SimClient:
    def __init__(self, name):
        self.name = name

    async def call(self, *args, **kwargs):
        call, invoke_event, at, node, body, timeout = _sim_c_call(self.name, *args, **kwargs)
        op = _SimOp(self.name, node, body, invoke_event, at)
        if call is None:
            # A shrunk run leaves this request out.
            op.answered, op.done_at, op.events = invoke_event, at, []
            return op
        response, event, at = await _sim_await_response(call)
        op.complete(response, event, at)
        return op

    async def rpc(self, *args, **kwargs):
        call, invoke_event, at, node, body, timeout = _sim_c_call(self.name, *args, **kwargs)
        response = None if call is None else (await _sim_await_response(call))[0]
        if response is None:
            raise TimeoutError(f"{node} gave {self.name} no answer within {timeout} ms")
        return response

    def send(self, *args, **kwargs):
        _sim_c_send(self.name, *args, **kwargs)

    def send_text(self, *args, **kwargs):
        _sim_c_send_text(self.name, *args, **kwargs)

    def received(self, *args, **kwargs):
        return _sim_c_received(self.name, *args, **kwargs)

    async def connect(self, *args, **kwargs):
        return _SimConn(await _sim_c_connect(self.name, *args, **kwargs))


class _SimConn:
    def __init__(self, number):
        self._number = number

    async def read(self, *args, **kwargs):
        return await _sim_conn_read(self._number, *args, **kwargs)

    def write(self, *args, **kwargs):
        return _sim_conn_write(self._number, *args, **kwargs)

    async def writable(self, *args, **kwargs):
        return await _sim_conn_writable(self._number, *args, **kwargs)

    def end(self, *args, **kwargs):
        _sim_conn_end(self._number, *args, **kwargs)

    def reset(self, *args, **kwargs):
        _sim_conn_reset(self._number, *args, **kwargs)


class _SimLoad:
    def __init__(self, number):
        self._number = number

    async def run(self, *args, **kwargs):
        await _sim_w_run(self._number, *args, **kwargs)

    async def finish(self, *args, **kwargs):
        await _sim_w_finish(self._number, *args, **kwargs)

    def stop(self, *args, **kwargs):
        _sim_w_stop(self._number, *args, **kwargs)

    def ops(self, *args, **kwargs):
        ops = _sim_w_ops(self._number, *args, **kwargs)
        # `answer` is the old name of `response`. Sharing the object avoids converting large bodies twice.
        for op in ops:
            op["answer"] = op["response"]
            if _sim_response_checks and op["response"] is not None:
                call = _SimOp(op["client"], op["node"], op["request"], op["events"][0], op["invoked"])
                call.complete(op["response"], op["events"][-1], op["ended"])
        return ops

    def counts(self, *args, **kwargs):
        return _sim_w_counts(self._number, *args, **kwargs)

    def clients(self, *args, **kwargs):
        return _sim_w_clients(self._number, *args, **kwargs)


def _sim_load_maker(name):
    def make(*args, **kwargs):
        return _SimLoad(_sim_workload_NAME(name, *args, **kwargs))

    return make


class _SimCheck:
    # `says` is the old name of `reason`.
    def __call__(self, name, ok, reason="", witness=None, promise=None, value=None, key=None, *, says=None):
        if ok:
            _sim_record_check(name, True)
            return True
        _sim_record_check(name, False, reason if reason or says is None else says, _sim_events(witness), _sim_events(promise), value, key)
        return False

    def responses(self, name, find_problem):
        _sim_response_checks[name] = find_problem


class _SimMeasure:
    def __init__(self):
        pass


def _sim_check_maker(kind):
    def run_check(name, of=None, **options):
        return _sim_check_NAME(kind, name, _sim_evidence(of), **options)

    return run_check


def _sim_measure_maker(kind):
    def measure(of=None, **options):
        return _sim_measure_NAME(kind, _sim_evidence(of), **options)

    return measure


def _sim_evidence(of):
    kind = type(of).__name__
    if kind == "_SimLoad":
        return of._number
    if kind == "list":
        items = []
        for item in of:
            if not isinstance(item, _SimOp):
                items.append(item)
            elif item.events:
                items.append(item.events)
        return items
    return of


def _sim_events(witness):
    if witness is None:
        return None
    if not isinstance(witness, (list, tuple)):
        witness = [witness]
    events = []
    for item in witness:
        if isinstance(item, int):
            events.append(item)
        elif isinstance(item, dict):
            events.extend(item["events"])
        elif isinstance(item, list):
            events.extend(_sim_events(item))
        elif item is not None:
            events.extend(item.events)
    return events


def _sim_new_client(*args, **kwargs):
    return _SimClient(_sim_client(*args, **kwargs))


# `step` is the old name of `handler`.
def _sim_actor(name, handler=None, *, step=None):
    if handler is None and step is None:
        raise TypeError("actor: `handler` is missing. Usage: actor(name, handler)")
    _sim_join_actor(name)
    _sim_actors[name] = step if handler is None else handler


async def _sim_heal_and_settle(*args, **kwargs):
    await _sim_sleep(_sim_heal(*args, **kwargs))
    _sim_recover()


# `says` is the old name of `reason`.
def _sim_activity(ok, reason="", *, says=None):
    _sim_record_check("activity", bool(ok), reason if reason or says is None else says, None if ok else [])


async def _sim_gather(*awaitables):
    # This wrapper makes a traceback include the line that called `gather`.
    return await _sim_asyncio.gather(*awaitables)


class _SimTask:
    def __init__(self, number, awaitable):
        self.number = number
        # `gather` keeps the result, or the exception with its traceback, for a later `await`.
        self.gathered = _sim_asyncio.gather(awaitable)
        self.is_done = False
        self.has_failed = False
        self.is_awaited = False

    async def run(self):
        try:
            await self.gathered
        except BaseException:
            self.has_failed = True
        self.is_done = True
        if self.is_awaited:
            _sim_finish_task(self.number)

    async def result(self):
        self.is_awaited = True
        if not self.is_done:
            await _sim_await_task(self.number)
        return (await self.gathered)[0]


def _sim_start(awaitable):
    task = _SimTask(len(_sim_tasks), awaitable)
    _sim_tasks.append(task)
    _sim_start_task(task.number)
    return task.result()


async def _sim_raise_unawaited():
    for task in _sim_tasks:
        if task.has_failed and not task.is_awaited:
            await task.gathered


async def _sim_run_job(job):
    if isinstance(job, str):
        await _sim_raise_unawaited()
    else:
        name, message = job
        result = _sim_actors[name](message)
        if type(result).__name__ == "coroutine":
            await result


async def _sim_worker(job=None):
    # The last idle worker starts another one before it takes a job, so one is always available.
    while True:
        if isinstance(job, int):
            await _sim_tasks[job].run()
        elif job is not None:
            await _sim_run_job(job)
        job, is_last = await _sim_next()
        if is_last:
            await _sim_asyncio.gather(_sim_worker(job), _sim_worker())


async def _sim_run_scenario(name):
    result = _sim_asyncio.gather(_sim_scenarios[name]())
    try:
        await result
    except BaseException:
        pass
    # A background failure is reported first, because it may have caused the other one.
    await _sim_raise_unawaited()
    await result
    _sim_done()


async def _sim_main(name):
    await _sim_asyncio.gather(_sim_run_scenario(name), _sim_worker())


_sim_check_object = _SimCheck()
_sim_measure_object = _SimMeasure()
_sim_search_object = _SimSearch()
