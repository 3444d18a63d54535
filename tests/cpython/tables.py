"""Prints a table of expressions with their outcomes in CPython, as lines of JSON: python3 tables.py TABLE

Each line is a list of cases. The first is an ordinary one, and the others vary it.
sim-wasm/judge/tests/python_language/tables.rs runs them in a node.
"""

import ast
import copy
import importlib
import inspect
import itertools
import json
import pathlib
import random
import re
import sys
import warnings

table_calls = importlib.import_module("table_calls")
warnings.simplefilter("ignore")
NAMESPACE = {}
exec(pathlib.Path(__file__).with_name("table_prelude.py").read_text(), NAMESPACE)
exec("import " + ", ".join(table_calls.MODULES), NAMESPACE)

STAND_INS = {
    str: ["Text(_)", "member(StrEnum, _)"],
    int: ["Whole(_)", "member(IntEnum, _)", "member(IntFlag, _)"],
    float: ["Real(_)"],
    bytes: ["bytearray(_)", "Octets(_)"],
    ast.List: ["Log(_)"],
    ast.Tuple: ["Row(_)", "named(_)", "ballot(_)"],
    ast.Dict: ["Table(_)", "OrderedDict(_)", "defaultdict(None, _)", "Counter(_)"],
    ast.Set: ["Group(_)"],
}

OPERATORS = "+ - * / // % ** & | ^ << >> < <= > >= == != in".split()
LITERALS = ["2", "1.5", "'a'", "b'a'", "[1, 2]", "(1, 2)", "{'a': 1}", "{1, 2}"]
OPERANDS = LITERALS + """True None 1j 2**70 frozenset([1]) range(3) deque([1]) Counter('a') OrderedDict(a=1) defaultdict(int) {1:2}.keys()
{1:2}.items() bytearray(b'a') datetime.date(2020,1,2) datetime.datetime(2020,1,2) datetime.time(1) datetime.timedelta(1)
decimal.Decimal(2) pathlib.Path('a') uuid.UUID(int=1) named((1,2)) collections.ChainMap({1:2}) collections.UserDict({1:2})""".split()
UNARY = ["-_", "+_", "~_", "abs(_)", "not _", "round(_)", "int(_)", "float(_)", "len(_)", "{_} and 1", "list(reversed(_))", "_[0]", "_[::-1]"]

# These return one of several equal values, or in CPython the very object that they got. We don't copy that choice.
LOOSE = r"intersection|keys\(\)|items\(\)\)| & |iand|fspath|tzname|itertools.count|operator.mod|triangular|partition|truncate|dict\(\*\*"
# The manual says that a dict replaces an equal key, where CPython keeps the first one.
LOOSE += r"|(\| |or_\(|ior\(|setitem\(|\.update\().*(: |Dict)"

# Python 3.14 has other results for these than the version in version.txt.
CHANGED = r"bisect\w*\((keep\(|a=)?\{|normalize\(|(format|repr|str)\(keep\(OrderedDict|hashlib.new\(1|read_text"

KEYWORDS = ["default", "timeout", "limit", "block", "key", "value"]

PATTERN_PARTS = r"""a a b 1 - ] [ [^ ^ $ . * + ? *? ++ | ( ) ) (?: (?P<n> (?P=n) (?= (?! (?<= (?<! (?> (?#c) (?i) (?a) (?s: (?(1) { } {2} {1,2} {,2} {2,1} ,
[a-c] [[\]] [^]] [a&&b] [+--] [\w-] [\b] [[:alpha:]] [~~] & ~ # < \d \w \s \W \b \B \A \Z \1 \0 \101 \x61 \u0061 \n \- \] \< \> \_ \é \q \ """.split() + [" "]
SUBJECTS = ["ab1-]", "[a{2}] <b>", "aa,A&~#\n"]


def case(code):
    code = f"loosely() or ({code})" if re.search(LOOSE, code) else code
    return {"code": code, "outcome": NAMESPACE["outcome"](eval(f"lambda: {code}", NAMESPACE))}


def kind_of(node):
    return type(node.value) if isinstance(node, ast.Constant) else type(node)


def literals(tree):
    texts = {part for node in ast.walk(tree) if isinstance(node, ast.JoinedStr) for part in node.values}
    read = [node for node in ast.walk(tree) if not isinstance(getattr(node, "ctx", None), ast.Store)]
    return [node for node in read if kind_of(node) in STAND_INS and node not in texts]


def rewritten(tree, stand_ins):
    """`stand_ins` maps the indexes of some literals to the expressions that take their places."""
    tree = copy.deepcopy(tree)
    nodes = literals(tree)

    class Rewriter(ast.NodeTransformer):
        def visit(self, node):
            self.generic_visit(node)
            if node not in nodes:
                return node
            code = stand_ins.get(nodes.index(node), "_").replace("_", ast.unparse(node))
            is_mutable = isinstance(node, (ast.List, ast.Dict, ast.Set)) or code.startswith("bytearray")
            return ast.parse(f"keep({code})" if is_mutable else code, mode="eval").body

    return ast.unparse(Rewriter().visit(tree))


def with_stand_ins(code):
    """Replaces each literal by each of its stand-ins, and then all literals at once."""
    tree = ast.parse(code, mode="eval")
    choices = [STAND_INS[kind_of(node)] for node in literals(tree)]
    for index, node in enumerate(literals(tree)):
        if isinstance(node, ast.Tuple) and len(node.elts) != 2:
            choices[index] = choices[index][:-1]
    single = [{index: choice} for index, own in enumerate(choices) for choice in own]
    together = [{index: own[turn % len(own)] for index, own in enumerate(choices)} for turn in range(2)]
    codes = [rewritten(tree, stand_ins) for stand_ins in [{}, *single, *together]]
    return [case(code) for code in dict.fromkeys(codes)]


def operations(operands):
    for left, right in itertools.product(operands, repeat=2):
        # Such a power or shift would fill the memory.
        operators = [operator for operator in OPERATORS if right != "2**70" or operator not in ("**", "<<")]
        yield from [f"({left}) {operator} ({right})" for operator in operators]
        yield from [f"{function}({left}, {right})" for function in ["iadd", "isub", "imul", "ior", "iand", "ixor"]]
        yield f"divmod({left}, {right})"
    yield from [form.replace("_", f"({operand})") for form in UNARY for operand in operands]


def pure_calls():
    functions = table_calls.functions(table_calls.PURE_MODULES, table_calls.RECEIVERS, NAMESPACE)
    return [call for function in functions for call in table_calls.found_calls(function, NAMESPACE)]


def stand_ins():
    # `WRITTEN` has the formats with `%`. A text without a placeholder is its own result, whatever its class.
    codes = [*table_calls.written_calls(), *pure_calls(), *[code for code in operations(LITERALS) if "a') %" not in code]]
    return [with_stand_ins(code) for code in codes if not case(code)["outcome"].startswith("raises")]


def operators():
    return [[case(code)] for code in operations(OPERANDS)]


def signature_of(function):
    try:
        return inspect.signature(eval(function, NAMESPACE))
    except (TypeError, ValueError):
        return None


def wrong_calls():
    """Gives each function too many arguments, too few, and the keywords of its namesakes."""
    functions = table_calls.functions(table_calls.MODULES, table_calls.RECEIVERS + table_calls.WAITING_RECEIVERS, NAMESPACE)
    signatures = {function: signature for function in functions if (signature := signature_of(function))}
    keywords = {}
    for function, signature in signatures.items():
        keywords.setdefault(function.split(".")[-1], set(KEYWORDS)).update(signature.parameters)
    for function, signature in signatures.items():
        names = [[], *[[name] for name in sorted(keywords[function.split(".")[-1]])]]
        for count, keyword in itertools.product(range(min(len(signature.parameters), 3) + 2), names):
            try:
                signature.bind(*range(count), **dict.fromkeys(keyword))
            except TypeError:
                arguments = ["1"] * count + [f"{name}=1" for name in keyword]
                yield [{"code": f"{function}({', '.join(arguments)})", "outcome": "raises TypeError"}]


def keyword_calls():
    """Passes the last arguments of each call by name."""
    for call in pure_calls():
        tree = ast.parse(call, mode="eval").body
        signature = signature_of(ast.unparse(tree.func))
        names = list(signature.parameters) if signature else []
        while 0 < len(tree.args) <= len(names):
            tree.keywords.insert(0, ast.keyword(names[len(tree.args) - 1], tree.args.pop()))
            yield [case(ast.unparse(tree))]


def has_late_flag(pattern: str) -> bool:
    """The manual says that a flag such as `(?i)` works in the middle of a pattern."""
    try:
        re.compile(pattern)
    except re.error as error:
        return error.msg == "global flags not at the start of the expression"
    return False


def pattern_case(pattern: str) -> dict:
    return {**case(f"[re.search({pattern!r}, text) for text in {SUBJECTS}]"), "may_work": has_late_flag(pattern)}


def patterns():
    rng = random.Random(1)
    short = ["".join(parts) for count in (1, 2) for parts in itertools.product(PATTERN_PARTS, repeat=count)]
    longer = ["".join(rng.choices(PATTERN_PARTS, k=rng.randint(3, 6))) for _ in range(6000)]
    return [[pattern_case(pattern)] for pattern in dict.fromkeys(short + longer)]


TABLES = {table.__name__: table for table in [stand_ins, operators, wrong_calls, keyword_calls, patterns]}

if __name__ == "__main__":
    for row in TABLES[sys.argv[1]]():
        if sys.version_info < (3, 14) and any(re.search(CHANGED, entry["code"]) for entry in row):
            continue
        for entry in row:
            entry["modules"] = sorted(set(re.findall(r"(\w+)\.", entry["code"])) & set(table_calls.MODULES))
        print(json.dumps(row))
