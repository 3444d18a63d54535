"""People type into one text at several nodes, while operations are late, duplicated and reordered."""
from lib.crdts import ROUND_MS, disturb_gossip
from lib.evidence import happened
from lib.faults import pause
from lib.requests import ask_all, describe, text
from sim import check, client, cluster, constant, heal, net, random, scenario, sleep

CHECKS = ["same-text", "lands-at-cursor", "nothing-lost"]


def shown(op):
    return str(op.body.get("value")) if op.ok else text(op.body)


class Editors:
    def __init__(self, nodes):
        self.nodes, self.caller = cluster(nodes=nodes, latency=constant(10)), client()
        self.agreed = True

    async def read(self, node):
        return shown(await self.caller.call(node, {"type": "read"}, timeout=10))

    async def edit(self, node, position, typed=None):
        """Types at a position, or deletes the character there."""
        before = await self.read(node)
        if position + (typed is None) > len(before):
            return  # The node lacks characters, which the next `expect` reports.
        request = {"type": "insert", "text": typed} if typed else {"type": "delete"}
        expected = before[:position] + (typed + before[position:] if typed else before[position + 1:])
        op = await self.caller.call(node, {**request, "position": position}, timeout=10)
        reason = f'{node} showed "{before}". Then {describe(op)} got "{shown(op)}" (expected: "{expected}").'
        check("lands-at-cursor", shown(op) == expected, reason, op)

    async def expect(self, story, *allowed, order="same-text"):
        """After one round, all nodes must show one of the allowed texts, which all have the same characters."""
        await sleep(ROUND_MS)
        ops = await ask_all(self.caller, self.nodes, {"type": "read"}, timeout=10)
        expected = '" or "'.join(allowed)
        for op in ops:
            reason = f'{story} At {op.sent_at:,.0f} ms, {op.node} shows "{shown(op)}"'
            whole = sorted(shown(op)) == sorted(allowed[0])
            if check("nothing-lost", whole, f'{reason} (expected: the characters of "{allowed[0]}").', op):
                same = shown(op) == shown(ops[0])
                check("same-text", same, f'{reason}, but n1 shows "{shown(ops[0])}".', [ops[0], op])
                if order and self.agreed:
                    check(order, shown(op) in allowed, f'{reason} (expected: "{expected}").', op)
        # Once the texts differ, the same position means different places, so no order can be expected any more.
        self.agreed = len({shown(op) for op in ops}) == 1


@scenario("Two people type at the same place", checks=[*CHECKS, "words-stay-whole"], seeds=1)
async def same_place():
    editors = Editors(2)
    await editors.edit("n1", 0, "a car")
    await editors.expect('n1 typed "a car".', "a car")
    await editors.edit("n1", 2, "big ")
    await editors.edit("n2", 2, "red ")
    story = 'n1 typed "big " while n2 typed "red ".'
    await editors.expect(story, "a red big car", "a big red car", order="words-stay-whole")
    before = await editors.read("n1")
    await editors.edit("n1", 13, "go")
    await editors.edit("n2", 13, "pet")
    story = 'At the end of the text, n1 typed "go" while n2 typed "pet".'
    await editors.expect(story, before + "petgo", before + "gopet", order="words-stay-whole")
    happened(operations=10)


@scenario("Characters are deleted while others type, and operations arrive twice", checks=CHECKS, seeds=1)
async def deletions():
    editors = Editors(2)
    net.cut_one_way("n2", "n1")
    await editors.edit("n1", 0, "cart")
    await sleep(ROUND_MS)
    await editors.edit("n2", 3)
    await sleep(ROUND_MS)
    await heal(0)
    await editors.expect('n1 typed "cart", and n2 deleted the t. Operations can arrive again after a delete.', "car")
    await editors.edit("n1", 0, "s")
    await editors.edit("n1", 0)
    await editors.edit("n1", 0, "o")
    await editors.edit("n1", 3)
    await editors.edit("n2", 2)
    await editors.edit("n1", 2)
    await editors.edit("n2", 2, "ts")
    await editors.expect('Both nodes deleted the r, and n1 deleted the a while n2 typed "ts" after it.', "octs")
    await editors.edit("n2", 1, "q")
    await editors.edit("n2", 0)
    await editors.edit("n1", 0, "p")
    await editors.expect("n2 typed q after the o and deleted the o, while n1 typed p before it.", "pqcts")
    await editors.edit("n2", 0, "xy")
    await editors.edit("n2", 0)
    await editors.edit("n1", 0, "z")
    await editors.expect('n2 typed "xy" and deleted the x, while n1 typed z at the same place.', "yzpqcts", "zypqcts")
    happened(operations=10, faults=1)


@scenario("Operations reach n4 before the characters that they need", checks=CHECKS, seeds=1)
async def early_operations():
    editors = Editors(4)
    cuts = [net.cut(node, "n4") for node in ["n1", "n2", "n3"]]
    for node, position, typed in [("n1", 0, "a"), ("n2", 1, "b"), ("n3", 2, "c"), ("n3", 2, "d"), ("n3", 1, None)]:
        await editors.edit(node, position, typed)
        await sleep(ROUND_MS)
    for cut in reversed(cuts):
        net.heal(cut)
        await sleep(ROUND_MS)
    await editors.expect("n4 got the operations of n3 first, then n2's b, and finally n1's a.", "adc")
    # n4 gets a character with a high counter, but not those that raised the counter.
    net.cut("n1", "n4")
    await editors.edit("n1", 3, "efgh")
    await sleep(ROUND_MS)
    await editors.edit("n2", 0, "y")
    await sleep(ROUND_MS)
    await editors.edit("n4", 0, "x")
    await heal(0)
    await editors.expect('n4 typed x before y, without knowing of "efgh".', "xyadcefgh")
    happened(operations=10, faults=1)


@scenario("Three people edit while operations are lost, duplicated and delayed", checks=CHECKS)
async def unreliable():
    editors, kept = Editors(3), set()
    disturb_gossip()
    for letter in "abcdefghijklmnopqrstuvwx":
        node = random.choice(editors.nodes)
        before = await editors.read(node)
        if before and random.randint(1, 4) == 1:
            position = random.randrange(len(before))
            await editors.edit(node, position)
            kept.discard(before[position])
        else:
            await editors.edit(node, random.choice([0, len(before), random.randint(0, len(before))]), letter)
            kept.add(letter)
        await sleep(random.randint(0, 80))
    await heal(500)
    await editors.expect("The network works again.", "".join(sorted(kept)), order=None)
    happened(operations=48, faults=1)


@scenario("The first character of a long text arrives last", checks=["nothing-lost"], seeds=1)
async def long_text():
    editors = Editors(2)

    def insert(node, author, index, letter):
        op = {"kind": "insert", "id": [index + 1, author], "after": [index, author if index else ""], "letter": letter}
        editors.caller.send(node, {"type": "edit", "op": op, "number": index + 1})

    # The client plays the editors n8 and n9. Reverse order takes a pass per character, so that text is shorter.
    for node, order in [("n1", [*range(1, 104), 0]), ("n2", list(range(53, -1, -1)))]:
        typed = "".join([random.choice("abcdefgh") for _ in order])
        for index in order:
            insert(node, "n9", index, typed[index])
            await sleep(1)
        story = f"{node} got {len(typed)} characters of n9 out of order."
        found, expected = await editors.read(node), [typed]
        if found == typed:
            insert(node, "n8", 0, "!")
            await sleep(1)
            story += ' Then it got a "!" that n8 had typed at the same place.'
            found, expected = await editors.read(node), [typed + "!", "!" + typed]
        if not check("nothing-lost", found in expected, f'{story} It shows "{found}" (expected: "{expected[0]}").'):
            break
    happened(operations=1)


@scenario("Operations with large counters wait for minutes, and arrive twice", checks=CHECKS, seeds=1)
async def large_counters():
    editors, typed = Editors(1), ""
    for counter in (9, 255, 65_535, 2**32 - 1):
        ids = [[0, ""]] + [[counter + step, "n9"] for step in range(3)]
        inserts = [{"kind": "insert", "id": ids[i + 1], "after": ids[i], "letter": "ééx"[i]} for i in range(3)]
        delete = {"kind": "delete", "id": ids[3]}
        for op in random.sample(inserts[1:] + [delete], 3) + inserts[1:] + [inserts[0]] * 2:
            editors.caller.send("n1", {"type": "edit", "op": op, "number": 1})
            await sleep(1)
            await pause("n1", 65_000)
        await editors.expect(f'From counter {counter} on, n9 typed "ééx" at the start, and deleted the x.', "éé" + typed)
        await editors.edit("n1", 0, "a")
        typed = "aéé" + typed
    happened(operations=12)
