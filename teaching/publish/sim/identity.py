"""Tells one cluster from another, because all saved folders have the same ports.

A command or a node begins each connection with a greeting, and both ends learn the other's identity. A plain client needs none.
On one computer, the folder decides. Its path can't, because a new folder may take the place of one whose nodes still run.
"""
import ipaddress
import os
import socket
from dataclasses import asdict, dataclass

from .aliases import Body
from .messages import STATUS_REQUEST
from .process import Refusal
from .settings import FILE, Settings


class Stranger(Refusal):
    """A port of cluster.toml belongs to something else."""


class OtherCluster(Stranger):
    pass


@dataclass
class Identity:
    # This is the `name` in cluster.toml, if it has one.
    name: str | None = None
    folder_id: str | None = None
    folder: str | None = None


def identity_of(settings: Settings) -> Identity:
    status = os.stat(".")
    try:
        folder = os.getcwd()
    except FileNotFoundError:
        folder = "a folder that has been deleted"
    return Identity(settings.name, f"{status.st_dev}:{status.st_ino}", folder)


def identity_in(body: Body) -> Identity:
    match body.get("cluster"):
        case {"name": str() | None as name, "folder_id": str(folder_id), "folder": str(folder)}:
            return Identity(name, folder_id, folder)
    return Identity()


def greeting(settings: Settings) -> Body:
    """A node of version 1.0 takes this for a request of its status, and responds without an identity."""
    return {"type": STATUS_REQUEST, "cluster": asdict(identity_of(settings))}


def is_greeting(body: Body) -> bool:
    return body.get("type") == STATUS_REQUEST and "cluster" in body


def response_to_greeting(settings: Settings, name: str) -> Body:
    return {"node": name, "process": os.getpid(), "cluster": asdict(identity_of(settings))}


def is_local(connection: socket.socket) -> bool:
    other = connection.getpeername()[0]
    return other == connection.getsockname()[0] or ipaddress.ip_address(other).is_loopback


def is_member(settings: Settings, other: Identity, is_on_this_computer: bool) -> bool:
    own = identity_of(settings)
    if is_on_this_computer and other.folder_id == own.folder_id:
        return True
    if own.name is None and other.name is None:
        return not is_on_this_computer
    return own.name == other.name


def expect_member(settings: Settings, name: str, response: Body, is_on_this_computer: bool) -> None:
    """Checks the response to a greeting that went to the address of `name`."""
    port, other = settings.address_of(name)[1], identity_in(response)
    if "process" not in response:
        raise Stranger(f"Port {port} is in use by another program. Give {name} another port in {FILE}.")
    if not is_member(settings, other, is_on_this_computer):
        owner = f"the cluster in {other.folder}" if other.folder else f"a cluster with an older `sim`, as process {response['process']}"
        raise OtherCluster(f"Port {port} belongs to {owner}. End that cluster, or give this one other ports in {FILE}.")
