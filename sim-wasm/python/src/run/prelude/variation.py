# Varies a task's scenario for the hunt. It is loaded after `director.py`, and replaces some of its functions.
#
# With varied requests, the scenario runs unchanged up to a random request. From there on, only the requests that the
# task's rules name are sent. At any other one, the scenario stops, and the run ends with a last series of requests.
_SIM_MESSAGES_MAX = 600
_SIM_WAIT_MS_MAX = 5000
_SIM_ITEMS_MAX = 40
_SIM_FOREVER_MS = 3_000_000
_SIM_OVERLAPPING_SHARE = 0.6
# An overlap or a fault can excuse a difference, which ends the comparison. So a serial run adds no fault, and leaves
# the scenario at its first overlap.
_SIM_SERIAL_SHARE = 0.2

_sim_rules = _sim_variation_settings()


def _sim_chance(probability):
    return _sim_random.random() < probability


def _sim_copied(value):
    if isinstance(value, list):
        return [_sim_copied(item) for item in value]
    return {key: _sim_copied(item) for key, item in value.items()} if isinstance(value, dict) else value


class _SimValues:
    """Changes the fields of requests. It remembers the values of each field that has a rule."""

    def __init__(self):
        self.seen = {}
        self.rate = _sim_random.choice([0.15, 0.4, 0.8])
        # A run with few of the choices uses each of them more often.
        self.rules = {}
        for name, rule in _sim_rules["values"].items():
            is_narrowed = isinstance(rule, list) and len(rule) > 3 and _sim_chance(0.5)
            self.rules[name] = _sim_random.sample(rule, 3) if is_narrowed else rule

    def rule_name(self, kind, field):
        return f"{kind}.{field}" if f"{kind}.{field}" in self.rules else field

    def remember(self, kind, value, is_response=False):
        if isinstance(value, list):
            for item in value[:_SIM_ITEMS_MAX]:
                self.remember(kind, item, is_response)
        elif isinstance(value, dict):
            for field, item in list(value.items())[:_SIM_ITEMS_MAX]:
                name = self.rule_name(kind, field)
                if name in self.rules and (not is_response or self.rules[name] == "returned"):
                    self.seen.setdefault(name, []).append(item)
                self.remember(kind, item, is_response)

    def vary(self, kind, value):
        if isinstance(value, list):
            return [self.vary(kind, item) for item in value]
        if not isinstance(value, dict):
            return value
        varied = {}
        for field, item in value.items():
            name = self.rule_name(kind, field)
            if name in self.rules and (self.rules[name] == "fresh" or _sim_chance(self.rate)):
                item = self.change(name, item)
            varied[field] = self.vary(kind, item)
        return varied

    def change(self, name, value):
        rule = self.rules[name]
        if isinstance(rule, list):
            return _sim_random.choice(rule)
        if isinstance(rule, dict):
            items = _sim_random.choices(rule["of"], k=_sim_random.choice([1, 1, 2, 2, 3, 4, 6]))
            return rule["join"].join(items) if "join" in rule else items
        seen = [other for other in self.seen.get(name, []) if type(other) is type(value)]
        if rule == "fresh":
            return self.fresh(name, value, seen)
        other = _sim_random.choice((seen[-4:] if _sim_chance(0.6) else seen) or [value])
        if rule in ("order", "subset", "items"):
            return self.rearranged(rule, value, other)
        if rule == "text" and isinstance(other, str):
            return _sim_random.choice([other, other, other, other.swapcase(), other + other[-1:]])
        if rule == "number" and type(other) is int:
            low, high = min(seen + [value]), max(seen + [value])
            return min(high, max(low, _sim_random.choice([other, other - 1, other + 1, (other + value) // 2])))
        return other

    def fresh(self, name, value, seen):
        if isinstance(value, str) and value in seen:
            value = f"{value}-{len(seen)}"
        elif type(value) in (int, float) and seen:
            value = max(value, max(seen) + 1)
        self.seen.setdefault(name, []).append(value)
        return value

    def rearranged(self, rule, value, other):
        if isinstance(value, dict):
            return dict(self.rearranged(rule, list(value.items()), list(other.items())))
        if not isinstance(value, list):
            return value
        items = value + _sim_random.choices(value + other, k=2) if rule == "items" and other else value
        count = len(items) if rule == "order" else _sim_random.randint(0, min(len(items), _SIM_ITEMS_MAX))
        if rule != "order" and _sim_chance(0.5):
            count = max(0, len(items) - 1)
        return _sim_random.sample(items, count)


class _SimVariation:
    def __init__(self):
        self.is_timing = _sim_rules["variation"] == "times"
        self.has_begun = self.is_timing
        self.is_ending = False
        self.unchanged = _sim_random.choice([0, 0, 0, 1, 2, 4, 8, 16, 32])
        self.wait_rate = _sim_random.choice([0.1, 0.3, 0.6] if self.is_timing else [0, 0.1, 0.3])
        self.change_rate = _sim_random.choice([0.05, 0.2, 0.5])
        overlap_draw = _sim_random.random() if _sim_rules["overlap"] else None
        self.overlaps = overlap_draw is not None and overlap_draw < _SIM_OVERLAPPING_SHARE
        self.is_serial = overlap_draw is not None and overlap_draw >= 1 - _SIM_SERIAL_SHARE and not self.is_timing
        self.values = _SimValues()
        # The requests that can be repeated, by type, each with its sender, node and timeout.
        self.sent = {}
        self.waits = [1, 5, 20, 100]
        self.nudges = 0
        self.pending = 0
        self.faults = [fault for fault in _sim_rules["faults"] if _sim_chance(0.4) and not self.is_serial]

    def disturb_network(self):
        if "delay" in self.faults:
            _sim_net_object.reorder(1, 4, _sim_random.choice([10, 50, 300]))
        if "duplicate" in self.faults:
            _sim_net_object.duplicate(1, 4)
        if "loss" in self.faults:
            _sim_net_object.loss(1, 8)
        self.faults = [fault for fault in self.faults if fault == "restart"]

    async def perhaps_restart(self, node):
        if "restart" not in self.faults or not _sim_chance(0.1) or (self.pending and not self.is_timing):
            return
        if len(_sim_trace_object.starts(node)) > len(_sim_trace_object.crashes(node)):
            _sim_fault_object.kill(node)
            _sim_fault_object.restart(node)
            await self.wait(50)

    def nudged(self, ms):
        if _sim_rules["variation"] == "nudged" and ms >= 20:
            self.nudges += 1
            ms += 1.25 + self.nudges % 3 * 1.25
        return ms

    def wait(self, ms):
        return _sim_sleep_unvaried(self.nudged(ms))

    def other_wait(self, ms):
        if _sim_chance(0.3):
            return _sim_wait_for_unvaried(sent=True, nth=_sim_random.randint(1, 6), timeout=self.nudged(ms))
        return self.wait(ms * _sim_random.choice([0.1, 0.5, 0.9, 1.1, 1.5, 2]) + _sim_random.random())

    def admit(self, sender, node, body, timeout):
        """Returns the body to send in place of the scenario's, or None if the rules don't allow this request."""
        kind = body.get("type") if isinstance(body, dict) else None
        if self.has_begun:
            self.disturb_network()
        if self.is_timing:
            return body
        if self.is_ending or (kind not in _sim_rules["requests"] and kind not in _sim_rules["once"]):
            return None if self.has_begun else body
        # The scenario may change its own lists and dicts later.
        body = _sim_copied(body)
        self.unchanged -= 1
        self.has_begun = self.unchanged < 0
        if kind in _sim_rules["requests"]:
            self.sent.setdefault(kind, []).append((sender, node, body, timeout))
        return self.changed(body) if self.has_begun else self.noted(body)

    def noted(self, body):
        self.values.remember(body["type"], body)
        return body

    def changed(self, body):
        return self.noted(self.values.vary(body["type"], body))

    async def call(self, client, node, body, timeout):
        self.pending += 1
        op = await _SimClient(client).call(node, body, timeout=timeout)
        self.pending -= 1
        if op.ok:
            self.values.remember(body.get("type"), op.body, True)
        return op

    def earlier_request(self):
        requests = _sim_random.choice(list(self.sent.values()))
        return _sim_random.choice(requests[-3:] if _sim_chance(0.5) else requests)

    async def add_request(self):
        sender, node, body, timeout = self.earlier_request()
        examples = _sim_rules["examples"]
        if _sim_chance(min(0.5, len(examples) / (len(examples) + len(self.sent)))):
            body = _sim_random.choice(examples)
        if _sim_rules["any_node"] and _sim_chance(0.5):
            node = self.earlier_request()[1]
        await self.perhaps_restart(node)
        body = self.changed(body)
        self.sent.setdefault(body["type"], []).append((sender, node, body, timeout))
        if timeout is None:
            _sim_actor_send_unvaried(sender, node, body)
            await self.wait(20)
        else:
            await self.call(sender, node, body, min(timeout, _SIM_WAIT_MS_MAX))

    async def add_requests(self, count):
        for _ in range(count if self.sent else 0):
            if _sim_chance(self.wait_rate):
                await self.other_wait(_sim_random.choice(self.waits))
            if self.overlaps and _sim_chance(0.5):
                _sim_start(self.add_request())
                await self.wait(_sim_random.choice([0, 0.5, 2, 10]))
            elif _sim_rules["overlap"] or not self.pending:
                await self.add_request()

    async def before_request(self, node, body):
        if self.is_timing:
            await self.perhaps_restart(node)
            if _sim_chance(self.wait_rate / 2):
                await self.other_wait(_sim_random.choice([1, 5, 20]))
        elif self.is_ending or not self.has_begun:
            return
        elif self.is_serial and self.pending and self.sent:
            await self.end()
        elif self.overlaps and self.sent and body.get("type") in _sim_rules["once"] and _sim_chance(0.5):
            # Such a request often changes a setting, and this is its only chance to come while others wait.
            for _ in range(3):
                _sim_start(self.add_request())
            await self.wait(_sim_random.choice([0.5, 2, 10]))
        elif _sim_chance(self.change_rate):
            await self.add_requests(_sim_random.randint(1, 3))

    async def end(self):
        if not self.is_ending:
            self.is_ending = self.has_begun = True
            await self.wait(100 if self.pending else 0)
            await self.add_requests(_sim_random.choice([10, 20, 40]))
            await self.wait(300)
            _sim_done()
        await _sim_sleep_unvaried(_SIM_FOREVER_MS)


_sim_variation = _SimVariation()


class _SimVariedClient:
    def __init__(self, name):
        self.name = name

    async def call(self, node, body, timeout=1000):
        await _sim_variation.before_request(node, body)
        body = _sim_variation.admit(self.name, node, body, timeout)
        if body is None:
            await _sim_variation.end()
        return await _sim_variation.call(self.name, node, body, timeout)

    async def rpc(self, node, body, timeout=1000):
        op = await self.call(node, body, timeout)
        if op.body is None:
            raise TimeoutError(f"{node} gave {self.name} no answer within {timeout} ms")
        return op.body

    def send(self, node, body):
        body = _sim_variation.admit(self.name, node, body, None)
        if body is None:
            _sim_start(_sim_variation.end())
        else:
            _sim_c_send(self.name, node, body)

    def send_text(self, node, text):
        self.send(node, text)

    def received(self):
        return _sim_c_received(self.name)

    async def connect(self, node, timeout=1000):
        return await _SimClient(self.name).connect(node, timeout=timeout)


def _sim_new_client(name=None):
    return _SimVariedClient(_sim_client() if name is None else _sim_client(name))


# Actors keep working, whatever the rules name.
def _sim_actor_send(src, dest, body):
    _sim_actor_send_unvaried(src, dest, _sim_variation.admit(src, dest, body, None) or body)


def _sim_actor_reply(msg, body):
    if body.get("type") in _sim_rules["once"]:
        body = _sim_variation.admit(msg["dest"], msg["src"], body, None) or _sim_variation.changed(body)
        # A program may rely on the code of an error.
        if body["type"] == "error" and "code" not in body:
            body = {**body, "code": 11}
    _sim_actor_reply_unvaried(msg, body)


def _sim_sleep(ms):
    if not 0 < ms <= _SIM_WAIT_MS_MAX:
        return _sim_variation.wait(ms)
    _sim_variation.waits.append(ms)
    is_varied = _sim_variation.has_begun and _sim_chance(_sim_variation.wait_rate)
    return _sim_variation.other_wait(ms) if is_varied else _sim_variation.wait(ms)


async def _sim_wait_for(*args, **kwargs):
    has_happened = await _sim_wait_for_unvaried(*args, **kwargs)
    if has_happened and _sim_variation.is_timing and _sim_chance(_sim_variation.wait_rate):
        await _sim_wait_for_unvaried(delivered=True, nth=_sim_random.randint(1, 3), timeout=20)
    return has_happened


# A cluster always gets its whole time to recover.
async def _sim_heal_and_settle(*args, **kwargs):
    await _sim_variation.wait(_sim_heal(*args, **kwargs))
    _sim_recover()


# The figures of a varied run can't be compared with those of a Run.
def _sim_figure(*args, **kwargs):
    pass


async def _sim_run_varied(name):
    try:
        await _sim_asyncio.gather(_sim_scenarios[name]())
    except Exception:
        # The scenario didn't expect the responses to other requests.
        pass
    await _sim_variation.end()


async def _sim_end_long_run():
    await _sim_wait_for_unvaried(sent=True, nth=_SIM_MESSAGES_MAX)
    _sim_done()


async def _sim_main(name):
    if _sim_variation.is_timing:
        await _sim_asyncio.gather(_sim_run_scenario(name), _sim_worker())
    else:
        await _sim_asyncio.gather(_sim_run_varied(name), _sim_end_long_run(), _sim_worker())
