"""Gives a program's parameters and local variables other names, of the kinds that could mislead a rewrite."""

import ast
import builtins
import itertools
import random

STEMS = ["exc", "exc_kind", "error", "self", "cls", "Klass", "Base", "items", "ordered", "_hidden", "CONSTANT"]


def _renamable(trees: list[ast.Module]) -> set[str]:
    """Returns the local names that appear nowhere as a keyword, an attribute, a text or a name outside functions."""
    local, fixed = set(), set(dir(builtins))
    for node in [node for tree in trees for node in ast.walk(tree)]:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda):
            local |= {part.arg for part in ast.walk(node) if isinstance(part, ast.arg)}
            local |= {part.id for part in ast.walk(node) if isinstance(part, ast.Name) and isinstance(part.ctx, ast.Store)}
        if isinstance(node, ast.Module | ast.ClassDef):
            members = [member for member in node.body if not isinstance(member, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef)]
            fixed |= {part.id for member in members for part in ast.walk(member) if isinstance(part, ast.Name)}
        if not isinstance(node, ast.Name | ast.arg):
            values = [value if isinstance(value, list) else [value] for _, value in ast.iter_fields(node)]
            fixed |= {word for value in values for text in value if isinstance(text, str) for word in text.split(".")}
    return local - fixed


def renamed(texts: list[str], rng: random.Random) -> list[str]:
    trees = [ast.parse(text) for text in texts]
    nodes = [node for tree in trees for node in ast.walk(tree)]
    old_names = sorted(_renamable(trees))
    taken = {node.id for node in nodes if isinstance(node, ast.Name)} | {node.arg for node in nodes if isinstance(node, ast.arg)}
    candidates = (stem + "_" * count for count in itertools.count() for stem in rng.sample(STEMS, len(STEMS)))
    free = (name for name in candidates if name in old_names or name not in taken)
    new_names = dict(zip(rng.sample(old_names, len(old_names)), free))
    for node in nodes:
        if isinstance(node, ast.Name):
            node.id = new_names.get(node.id, node.id)
        elif isinstance(node, ast.arg):
            node.arg = new_names.get(node.arg, node.arg)
    return [ast.unparse(tree) + "\n" for tree in trees]
