"""Reads cluster.toml, which names the program's files and the address of each process."""
import tomllib
from dataclasses import dataclass
from pathlib import Path

from .process import Refusal

FILE = Path("cluster.toml")
Address = tuple[str, int]


@dataclass
class Settings:
    files: list[str]
    nodes: list[str]
    # These are the addresses of the nodes and of the services.
    addresses: dict[str, Address]
    # Folders with the same name form one cluster.
    name: str | None
    # Each node gets Maelstrom's request `topology` when it starts.
    sends_topology: bool

    def address_of(self, name: str) -> Address:
        if name not in self.addresses:
            raise Refusal(f"{FILE} has no {name}. It has {', '.join(self.addresses)}.")
        return self.addresses[name]


def parse_address(name: str, written: object) -> Address:
    host, _, port = str(written).rpartition(":")
    if not port.isdecimal() or not 0 < int(port) < 65536:
        raise Refusal(f'{FILE}: {name} needs a port such as 7101, or an address such as "127.0.0.1:7101".')
    return host.strip("[]") or "127.0.0.1", int(port)


def read() -> Settings:
    try:
        table = tomllib.loads(FILE.read_text(encoding="utf-8-sig"))
    except OSError as error:
        raise Refusal(f"{FILE}: {error.strerror}. Run this command in the folder of your program.") from None
    except UnicodeError:
        raise Refusal(f"{FILE} isn't UTF-8. Save it with that encoding.") from None
    except tomllib.TOMLDecodeError as error:
        raise Refusal(f"{FILE}: {error}.") from None
    match {"services": {}, "name": None, "topology": False, **table}:
        case {"files": list(files), "nodes": dict(nodes), "services": dict(services), "name": name, "topology": topology, **unknown} if files and nodes:
            if unknown:
                raise Refusal(f"{FILE} has the unknown key {min(unknown)}. Its keys are name, files, topology, nodes and services.")
            if not isinstance(name, str | None) or not isinstance(topology, bool):
                raise Refusal(f"{FILE}: name must be a text in quotes, and topology must be true or false.")
            addresses = {process: parse_address(process, written) for process, written in (nodes | services).items()}
            return Settings([str(file) for file in files], list(nodes), addresses, name, topology)
    raise Refusal(f'{FILE} needs files = ["program.py"], and a table [nodes] with lines such as n1 = 7101.')
