"""The commands of `python3 -m sim`."""
import argparse
from pathlib import Path

from . import client, cluster, files, messages, program, services, settings, stdio, tcp
from .process import Refusal, end, log, loop, spawn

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


def run_node(name: str, is_child: bool) -> None:
    setup = settings.read()
    # The port comes first, because it keeps a second process of this node away from the files.
    network = tcp.Network(name, setup)
    files.mount(DATA / name)
    if is_child:
        cluster.follow_parent()
    else:
        log(f"{name} listens on port {setup.address_of(name)[1]}. Ctrl+C ends it.")
    messages.join(name, setup.nodes, network.send)
    spawn(network.serve)
    if name in setup.nodes:
        program.load(setup.files)
    else:
        services.load(name)
    loop.run_forever()


def run_for_maelstrom(paths: list[str], data: Path) -> None:
    init = stdio.read_init()
    files.mount(data / messages.node.id)
    spawn(stdio.serve, init)
    program.load(paths)
    loop.run_forever()


def run(options: argparse.Namespace) -> int:
    match options.command:
        case "cluster":
            cluster.run(settings.read())
            raise Refusal("No node of this command is running any more.")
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
        return run(parse_arguments())
    except Refusal as refusal:
        log(refusal)
        end(2)
    except KeyboardInterrupt:
        end(INTERRUPTED)
