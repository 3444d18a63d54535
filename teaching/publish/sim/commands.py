"""The commands of `python3 -m sim`."""
import argparse
import signal
from pathlib import Path
from typing import NoReturn

from . import client, cluster, console, files, messages, program, services, settings, stdio, tcp
from .aliases import Pending
from .event_loop import loop
from .process import Refusal, end, log
from .sources import Program

DATA = Path("data")
INTERRUPTED = 130


def parse_arguments() -> argparse.Namespace:
    description = "Runs your Netsplit program as real processes. It is for learning, and has no authentication."
    parser = argparse.ArgumentParser(prog="python3 -m sim", description=description)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("cluster", help="start all nodes of cluster.toml, and print their process IDs")
    node = commands.add_parser("node", help="start one node or service")
    node.add_argument("name", help="such as n2")
    node.add_argument("--child", action="store_true", help=argparse.SUPPRESS)
    send = commands.add_parser("send", help="send one request, and print its response")
    send.add_argument("body", help="""JSON such as '{"type": "read", "key": "tea"}'""")
    send.add_argument("--to", metavar="NODE", help="default: the first node that serves the request")
    send.add_argument("--timeout", metavar="SECONDS", type=float, default=10, help="default: 10")
    commands.add_parser("status", help="print the process ID and the view of each node")
    streams = commands.add_parser("stdio", help="run one node for Maelstrom, on stdin and stdout")
    streams.add_argument("files", nargs="+", help="any given files, and then the main file")
    streams.add_argument("--data", type=Path, required=True, help="the folder for the files of all nodes")
    options = parser.parse_args()
    if options.command == "send" and not 0 < options.timeout <= 3600:
        parser.error("--timeout must be above 0, and at most 3600 seconds")
    return options


def log_notes(source: Program) -> None:
    for note in source.notes():
        log(note)


def run_cluster(setup: settings.Settings) -> NoReturn:
    log_notes(Program(setup.files))
    cluster.run(setup)
    raise Refusal("No node of this command is running any more.")


def run_node(name: str, is_child: bool) -> None:
    setup = settings.read()
    if not is_child:
        client.expect_no_other_cluster(setup)
    # The port comes first, because it keeps a second process of this node away from the files.
    network = tcp.Network(name, setup)
    files.mount(DATA / name)
    source = Program(setup.files) if name in setup.nodes else None
    if is_child:
        cluster.follow_parent()
        console.remove_keyboard(name)
    else:
        if source:
            log_notes(source)
        log(f"{name} listens on port {setup.address_of(name)[1]}. Ctrl+C ends it.")
    messages.join(name, setup.nodes, network.send)
    if source:
        run_program(source, network.serve(), setup.sends_topology)
    services.load(name)
    loop.run_until_complete(network.serve())


def run_for_maelstrom(paths: list[str], data: Path) -> NoReturn:
    source = Program(paths)
    log_notes(source)
    init = stdio.read_init()
    files.mount(data.absolute() / messages.node.id)
    console.remove_keyboard(messages.node.id)
    run_program(source, stdio.serve(init), sends_topology=False)


def let_system_handle_ctrl_c() -> None:
    """Python can miss the signal if the program has threads, and a program can catch `KeyboardInterrupt`."""
    if signal.getsignal(signal.SIGINT) != signal.SIG_IGN:
        signal.signal(signal.SIGINT, signal.SIG_DFL)


def run_program(source: Program, serving: Pending[None], sends_topology: bool) -> NoReturn:
    async def serve() -> None:
        # Such a program asks for its messages only after the loop has started.
        if source.is_for_maelstrom:
            await messages.has_handler.wait()
        if sends_topology:
            messages.suggest_topology()
        await serving

    loop.create_hidden_task(serve())
    program.run(source)


def run(options: argparse.Namespace) -> int:
    match options.command:
        case "cluster":
            run_cluster(settings.read())
        case "node":
            run_node(options.name, options.child)
        case "send":
            return 0 if client.send(settings.read(), options.body, options.to, options.timeout) else 1
        case "status":
            client.print_status(settings.read())
        case "stdio":
            run_for_maelstrom(options.files, options.data)
    return 0


def main() -> int:
    try:
        options = parse_arguments()
        # Another process of Netsplit reads such a node's output.
        is_piped = options.command == "stdio" or (options.command == "node" and options.child)
        console.unbuffer_output("utf-8" if is_piped else None)
        if options.command in ("node", "stdio"):
            let_system_handle_ctrl_c()
        return run(options)
    except Refusal as refusal:
        log(refusal)
        end(2)
    except cluster.Interruption as interruption:
        end(interruption.exit_code)
    except KeyboardInterrupt:
        end(INTERRUPTED)
