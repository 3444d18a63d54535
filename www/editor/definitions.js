// Reads the names that a scope of a Python file defines from its Lezer tree. The tree may have errors.
//
// A source is { text, tree, file }, where `file` is the index of a given file, or null for the learner's program.
// A definition is { kind, name, file, from, prefix, parameters, suffix, description }. It may also have a `type`, which is
// the name in its annotation or the name of the call that gave its value.

const SUFFIX_LENGTH_MAX = 60;

const textOf = (source, node) => (node ? source.text.slice(node.from, node.to) : "");
const oneLine = (text) => text.replace(/\s*\n\s*/g, " ");

export function childrenOf(node) {
  const children = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}

export const isScope = (node) =>
  /^Script$|^(Function|Class)Definition$|^Lambda|Comprehension/.test(node.name) || (node.name === "ArgList" && Boolean(node.getChild("for")));

/** Splits the children of a list in brackets at its commas. */
export function itemsOf(list) {
  const items = [[]];
  for (const child of childrenOf(list)) {
    if (child.name === ",") items.push([]);
    else if (!/^([()]|Comment)$/.test(child.name)) items.at(-1).push(child);
  }
  return items;
}

// A line that is nearly full was wrapped by its author, and a tooltip has another width.
function docstring(source, definition) {
  const string = childrenOf(definition.getChild("Body")).find(({ name }) => /Statement|Definition/.test(name))?.firstChild;
  if (string?.name !== "String") return "";
  const [first, ...rest] = textOf(source, string).replace(/^\w*("""|'''|"|')([^]*)\1$/, "$2").split("\n");
  const indent = Math.min(...rest.filter((line) => line.trim()).map((line) => line.search(/\S/)));
  const text = [first, ...rest.map((line) => line.slice(indent))].join("\n");
  return text.replace(/(?<=^\S.{64,})\n(?=[^\s-])/gm, " ").trim();
}

// This is the comment at the end of the name's line, or else the comments directly above that line.
function comment({ text, tree }, { from }) {
  const end = text.indexOf("\n", from);
  const last = tree.resolveInner(end < 0 ? text.length : end, -1);
  if (last.name === "Comment") return text.slice(last.from + 1, last.to).trim();
  const above = text.slice(0, from).split("\n").slice(0, -1);
  const comments = above.slice(above.findLastIndex((line) => !/^\s*#/.test(line)) + 1);
  return comments.map((line) => line.replace(/^\s*#\s*/, "")).join(" ");
}

const named = (source, node, kind, more) => ({ kind, name: textOf(source, node), file: source.file, from: node.from, ...more });
const typeIn = (source, annotation) => /\w+/.exec(textOf(source, annotation))?.[0];
const spanOf = (source, nodes) => oneLine(source.text.slice(nodes[0].from, nodes.at(-1).to));

function enclosingClass(node) {
  const body = node.parent?.name === "DecoratedStatement" ? node.parent.parent : node.parent;
  return body?.parent?.name === "ClassDefinition" ? body.parent : undefined;
}

function functionDefinition(source, node, name) {
  const items = itemsOf(node.getChild("ParamList")).filter((item) => item.length > 0);
  const parameters = items.map((item) => spanOf(source, item));
  if (enclosingClass(node) && /^(self|cls)\b/.test(parameters[0])) parameters.shift();
  const result = node.getChild("TypeDef");
  return named(source, name, "function", {
    prefix: node.getChild("async") ? "async def " : "def ",
    parameters,
    suffix: result ? ` -> ${oneLine(textOf(source, result)).replace(/^->\s*/, "")}` : "",
    description: docstring(source, node),
    type: typeIn(source, result),
  });
}

function classDefinition(source, node, name) {
  const own = [...definitionsIn(source, node).values()];
  const fields = own.filter(({ suffix }) => suffix?.startsWith(":")).map((field) => field.name + field.suffix);
  return named(source, name, "class", {
    prefix: "class ",
    parameters: own.find((member) => member.name === "__init__")?.parameters ?? fields,
    description: docstring(source, node),
    bases: node.getChild("ArgList")?.getChildren("VariableName").map((base) => textOf(source, base)) ?? [],
    members: () => [...attributesIn(source, node), ...own],
  });
}

const targetsIn = (node) =>
  /^(Tuple|Array|Parenthesized)Expression$/.test(node.name) ? childrenOf(node).flatMap(targetsIn) : [node];

function assigned(source, statement, isWanted) {
  const children = childrenOf(statement);
  const end = children.findLastIndex(({ name }) => name === "AssignOp");
  const targets = (end < 0 ? children : children.slice(0, end)).flatMap(targetsIn).map(isWanted).filter(Boolean);
  const rest = targets.length === 1 ? oneLine(source.text.slice(targets[0].to, statement.to)) : "";
  const suffix = /^\s*[:=]/.test(rest) ? rest.slice(0, SUFFIX_LENGTH_MAX) + (rest.length > SUFFIX_LENGTH_MAX ? "…" : "") : "";
  const type = /=\s*(?:await\s+)?(\w+)\(/.exec(rest)?.[1] ?? typeIn(source, statement.getChild("TypeDef"));
  return targets.map((name) => named(source, name, "variable", { suffix, type, description: comment(source, name) }));
}

// These are the attributes that the methods of a class assign to `self`.
function attributesIn(source, classNode) {
  const found = [];
  const attribute = (target) => /^self\.\w+$/.test(textOf(source, target)) && target.lastChild;
  classNode.cursor().iterate(({ name, node }) => {
    if (name === "AssignStatement") found.push(...assigned(source, node, attribute));
  });
  // In a map the last one stays, and that must be the first assignment.
  return found.reverse();
}

function parameters(source, list) {
  const owner = enclosingClass(list.parent);
  const isAcceptHandler = /^@node\.accept\b/m.test(source.text.slice(list.parent.parent.from, list.from)) && list.parent.parent.name === "DecoratedStatement";
  return itemsOf(list).flatMap((item) => {
    const [name, annotation] = ["VariableName", "TypeDef"].map((kind) => item.find((node) => node.name === kind));
    if (!name) return [];
    const isSelf = owner && /^(self|cls)$/.test(textOf(source, name));
    const type = isAcceptHandler ? "connect" : typeIn(source, isSelf ? owner.getChild("VariableName") : annotation);
    return named(source, name, "parameter", { suffix: oneLine(source.text.slice(name.to, item.at(-1).to)), type });
  });
}

// `original` is the name in the module, and `*` stands for all of them.
function imports(source, statement) {
  const keyword = statement.getChild("import");
  if (!keyword) return [];
  const module = /^from\s+(\S+)/.exec(textOf(source, statement))?.[1];
  return itemsOf(statement).flatMap((all) => {
    const item = all.filter(({ from, name }) => from >= keyword.to && /^(VariableName|as|\*)$/.test(name));
    if (item.length === 0) return [];
    const [original, name] = [textOf(source, item[0]), item.at(-2)?.name === "as" ? item.at(-1) : item[0]];
    return named(source, name, "import", { module, original, prefix: module ? `from ${module} import ` : "import " });
  });
}

function loopTargets(source, keyword) {
  const targets = [];
  for (let node = keyword.nextSibling; node && node.name !== "in"; node = node.nextSibling) targets.push(...targetsIn(node));
  return variables(source, targets);
}

const variables = (source, nodes) => nodes.filter((node) => node?.name === "VariableName").map((node) => named(source, node, "variable"));
const withName = (define) => (source, node) => node.getChildren("VariableName").slice(0, 1).map((name) => define(source, node, name));

const READERS = {
  FunctionDefinition: withName(functionDefinition),
  ClassDefinition: withName(classDefinition),
  AssignStatement: (source, node) => assigned(source, node, (target) => target.name === "VariableName" && target),
  ImportStatement: imports,
  ParamList: parameters,
  for: loopTargets,
  as: (source, node) => (node.parent.name === "ImportStatement" ? [] : variables(source, [node.nextSibling])),
  NamedExpression: (source, node) => variables(source, [node.firstChild]),
  CapturePattern: (source, node) => variables(source, [node.firstChild]),
  ScopeStatement: (source, node) => node.getChildren("VariableName").map((name) => named(source, name, "outer")),
};

const readAll = (source, parent) =>
  childrenOf(parent).flatMap((node) => [...(READERS[node.name]?.(source, node) ?? []), ...(isScope(node) ? [] : readAll(source, node))]);

/** Returns the definitions of a scope by name. A variable is defined by its first assignment, and a function by its last `def`. */
export function definitionsIn(source, scope) {
  const definitions = new Map();
  for (const definition of readAll(source, scope)) {
    const isFirst = !definitions.has(definition.name);
    if (isFirst || definition.kind === "function" || definition.kind === "class") definitions.set(definition.name, definition);
  }
  for (const [name, { kind }] of definitions) if (kind === "outer") definitions.delete(name);
  return definitions;
}
