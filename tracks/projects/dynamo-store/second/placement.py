"""Rendezvous hashing: each key ranks the nodes, and the first three own it.

A new node can only push an old owner out. It never makes an old node an owner.
"""
from sim import crypto, node

COPIES = 3

members = list(node.ids)
rankings: dict[str, list[str]] = {}


def ranking(key: str) -> list[str]:
    if key not in rankings:
        rankings[key] = sorted(members, key=lambda member: crypto.sha256(f"{member} {key}"))
    return rankings[key]


def owners(key: str) -> list[str]:
    return ranking(key)[:COPIES]


def add_member(member: str) -> None:
    members.append(member)
    rankings.clear()
