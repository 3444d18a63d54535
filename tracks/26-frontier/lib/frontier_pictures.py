"""Pictures of the protocols for replication, consensus and rescaling in this track."""
from lib.drawing import Run, unless_down
from lib.run_queries import down, running_and_crashed


def chain_versions(run: Run) -> dict:
    """Draws the clean and the dirty versions of the latest key along the chain."""
    key = ([operation["request"]["key"] for operation in run.operations[-10:] if "key" in operation["request"]] or ["a key"])[-1]
    rows, notes = {}, {}
    for name, state in sorted(run.nodes.items()):
        version, value = state.get("clean", {}).get(key, (0, None))
        rows[name] = [{"label": value, "note": f"version {version}", "tone": "solid"}] if version else []
        dirty = sorted(state.get("dirty", {}).get(key, {}).items())
        rows[name] += [{"label": value, "note": f"version {version}", "tone": "dashed"} for version, value in dirty]
        # A node takes over a role only when it has learned of the new chain.
        chain = state.get("chain", [])
        roles = [role for role, end in [("head", chain[:1]), ("tail", chain[-1:])] if name in end]
        if roles:
            notes[name] = " and ".join(roles)
    rows = {name: rows.get(name, []) for name in running_and_crashed(run)}
    notes.update(down(run))
    return {"kind": "cells", "title": f"The versions of {key}", "rows": rows, "notes": notes, "slots": 3, "note": "Solid is clean, and dashed is dirty."}


@unless_down("n1")
def dependencies(run: Run) -> dict:
    """Draws the latest commands that n1 knows, with an arrow to each of their dependencies."""
    instances = dict(list(run.nodes.get("n1", {}).get("instances", {}).items())[-6:])
    tones = {"executed": "solid", "committed": None}
    nodes = [{"label": id, "note": f"seq {instance['seq']}", "tone": tones.get(instance["status"], "dashed")} for id, instance in instances.items()]
    edges = [[id, other] for id, instance in instances.items() for other in sorted(instance["deps"]) if other in instances]
    note = "Solid commands are executed, and dashed ones aren't committed yet."
    return {"kind": "graph", "title": "n1's commands and their dependencies", "nodes": nodes, "edges": edges, "note": note}


@unless_down("n1")
def block_tree(run: Run) -> dict:
    """Draws the latest certified blocks that n1 knows, each with an arrow from its parent."""
    state = run.nodes.get("n1", {})
    blocks, nodes = dict(list(state.get("blocks", {}).items())[-5:]), []
    for id, block in blocks.items():
        is_committed = block["command"] in state["committed"] or id == "genesis"
        role = "locked" if block == state["locked"] else "highest" if block == state["highest"] else ""
        note = "committed" if is_committed else role
        nodes.append({"label": f"view {block['view']}", "note": note, "tone": "solid" if is_committed else None})
    edges = [
        [f"view {blocks[block['parent']]['view']}", f"view {block['view']}"]
        for id, block in blocks.items()
        if block["parent"] in blocks and id != "genesis"
    ]
    return {"kind": "graph", "title": "The certified blocks that n1 knows", "nodes": nodes, "edges": edges}


def spanning_tree(run: Run) -> dict:
    """Draws an arrow from each node to its parent, and the root that it believes in."""
    running = {name: state for name, state in running_and_crashed(run).items() if name in run.nodes}
    numbers = [int(name[1:]) for name in running]
    nodes = [
        {"label": name, "note": f"root {state.get('root')}, distance {state.get('distance')}", "tone": None if state.get("root") in numbers else "bad"}
        for name, state in running.items()
    ]
    edges = [[name, state["parent"]] for name, state in running.items() if state.get("parent") in run.nodes]
    return {"kind": "graph", "title": "Each node points to its parent", "nodes": nodes, "edges": edges, "layout": "circle"}


def key_groups(run: Run) -> dict:
    """Draws which worker holds each key group, and where events wait for one."""
    rows = {}
    for name, worker in sorted(run.nodes.items()):
        rows[name] = [{"id": f"group {group}", "label": group, "color": name} for group in sorted(worker.get("state", {}))]
        waiting = sorted((group, len(events)) for group, events in worker.get("waiting", {}).items() if events)
        rows[name] += [{"label": group, "note": f"{count} waiting", "tone": "dashed"} for group, count in waiting]
    return {"kind": "cells", "title": "The key groups of each worker", "rows": rows}


def states_along(path: list) -> list[dict]:
    """The state after each action of a path, by process. The actions of a graph name their state."""
    phases = {"prepares": "prepared", "commits": "committed", "aborts": "aborted", "gives up": "aborted", "times out": "aborted"}
    state: dict = {}
    states = []
    for action in path:
        actor, _, verb = str(action).partition(" ")
        if actor == "to":
            state = {"state": verb}
        elif verb in phases:
            state = {**state, actor: phases[verb]}
        states.append(state)
    return states


def counterexample(run: Run) -> dict | str:
    """Draws the actions of the latest counterexample with the states after them, and marks participants that disagree."""
    results = [operation["response"] for operation in run.operations if "states" in (operation["response"] or {})]
    if not results or not isinstance(results[-1]["path"], list):
        return f"The search has visited {results[-1]['states']} states, and found no counterexample." if results else "No result of a search has arrived yet."
    path, colors, rows = results[-1]["path"], {"committed": "green", "aborted": "orange"}, {}
    for number, (action, state) in enumerate(zip(path, states_along(path)), 1):
        decided = [phase for name, phase in state.items() if name != "coordinator" and phase in colors]
        cells = {name: {"label": phase, "color": colors.get(phase)} for name, phase in state.items()}
        for name, cell in cells.items():
            if len(set(decided)) > 1 and name != "coordinator" and cell["label"] in colors:
                cell["tone"] = "bad"
        rows[f"{number}. {action}"] = cells
    title = "A counterexample: each action, and the state after it"
    note = f"The search found it after {results[-1]['states']} states."
    return {"kind": "table", "title": title, "rows": rows, "note": note, "changes": False}
