// Says what a name means at some place. The given files and the learner's program share one namespace, in which a later
// file replaces the names of an earlier one. Types are known only where an annotation or a call names them.

import { pythonLanguage } from "@codemirror/lang-python";
import { ensureSyntaxTree } from "@codemirror/language";
import { Facet } from "@codemirror/state";
import { apiFor } from "./api.js";
import { definitionsIn, isScope } from "./definitions.js";
import { copiedNode, invariantsStart } from "./invariants.js";

// This ends the search in classes that inherit from each other in a circle.
const BASES_DEPTH_MAX = 8;
// The members of these objects are documented under another name than the call that returns them.
const SIM_TYPES = new Map([["mailbox", "mailbox"], ["connect", "conn"]]);

const parse = (text, file) => ({ text, file, tree: pythonLanguage.parser.parse(text) });

/** Returns the tree of the whole text. The editor's own tree can lag behind on a slow machine. */
export const treeOf = (state) => ensureSyntaxTree(state, state.doc.length) ?? pythonLanguage.parser.parse(state.doc.toString());

const byName = (definitions) => new Map(definitions.map((definition) => [definition.name, definition]));

export class Project {
  #sources;
  #ownSource = parse("", null);

  /**
   * `file` is the index of the given file that the editor shows, or null. `ownText` returns the learner's program, and
   * `texts` all of its files.
   */
  constructor({ given = [], submission = "node", file = null, isInvariants = false, ownText, texts }) {
    // Given code always runs on the nodes, so a fault schedule sees none of its names.
    const kind = file === null ? submission : "node";
    Object.assign(this, { given: kind === "node" ? given : [], api: apiFor(kind), file, isInvariants, ownText, texts });
  }

  #isInInvariants(state, position) {
    return this.isInvariants || (this.file === null && position > invariantsStart(this.#own(state).text));
  }

  /** Returns the names that code at `position` can import from `sim`. */
  exportsAt(state, position) {
    return (this.#isInInvariants(state, position) ? apiFor("invariants") : this.api).exports;
  }

  #namesOfNodes({ text }) {
    const files = this.isInvariants ? this.texts().filter((other) => other !== text) : [text.slice(0, invariantsStart(text))];
    return [...this.givenNames, ...files.flatMap((file) => this.#topLevel(parse(file, null)))];
  }

  // Given files are parsed at the first question, so that they don't delay the editor's start.
  get #givenSources() {
    return (this.#sources ??= this.given.map(({ text }, index) => parse(text, index)));
  }

  #own(state) {
    const text = this.file === null ? state.doc.toString() : (this.ownText?.() ?? "");
    if (text === this.#ownSource.text) return this.#ownSource;
    this.#ownSource = this.file === null ? { text, tree: treeOf(state), file: null } : parse(text, null);
    return this.#ownSource;
  }

  #imported(definition) {
    if (definition.module !== "sim") return [[definition.name, definition]];
    if (definition.name === "*") return [...this.api.exports];
    return [[definition.name, this.api.exports.get(definition.original) ?? apiFor("invariants").exports.get(definition.original) ?? definition]];
  }

  #namesIn(source, scope) {
    return [...definitionsIn(source, scope).values()].flatMap((definition) => this.#imported(definition));
  }

  #topLevel(source) {
    return (source.topLevel ??= this.#namesIn(source, source.tree.topNode));
  }

  /** The names that the given code defines or imports. */
  get givenNames() {
    return new Map(this.#givenSources.flatMap((source) => this.#topLevel(source)));
  }

  /** Returns the definitions that code at `position` can use, by name. */
  namesAt(state, position) {
    const own = this.#own(state);
    const source = this.file === null ? own : this.#givenSources[this.file];
    const scopes = [];
    for (let node = source.tree.resolveInner(position, -1); node.parent; node = node.parent) {
      // A method doesn't see the names of its class.
      if (isScope(node) && (node.name !== "ClassDefinition" || scopes.length === 0)) scopes.unshift(node);
    }
    const names = new Map([...this.givenNames, ...this.#topLevel(own), ...scopes.flatMap((scope) => this.#namesIn(source, scope))]);
    if (names.has("node") && this.#isInInvariants(state, position)) names.set("node", copiedNode(names.get("node"), this.#namesOfNodes(own)));
    return names;
  }

  /** Returns what can follow a dot after `definition`, by name. */
  membersOf(definition, names, depth = 0) {
    if (!definition || depth > BASES_DEPTH_MAX) return new Map();
    const { kind, name, type, module, original, parameters } = definition;
    if (definition.fields) return byName(definition.fields);
    if (kind === "sim") return parameters || definition.owner ? new Map() : this.api.membersOf(name);
    if (kind === "import") return !module && original === "sim" ? this.api.exports : new Map();
    if (kind === "class") {
      const inherited = definition.bases.flatMap((base) => [...this.membersOf(names.get(base), names, depth + 1).values()]);
      return byName([...inherited, ...definition.members()]);
    }
    if (kind === "function" && depth === 0) return new Map();
    const origin = this.resolve([type], names);
    if (origin?.kind === "sim" && SIM_TYPES.has(origin.name)) return this.api.membersOf(SIM_TYPES.get(origin.name));
    if (origin?.kind === "class" || origin?.kind === "function") return this.membersOf(origin, names, depth + 1);
    return name === "conn" ? this.api.membersOf("conn") : new Map();
  }

  /** Follows a path such as ["self", "log"]. A name of `sim` is found even if its import is still missing. */
  resolve([first, ...rest], names) {
    const start = names.get(first) ?? this.api.exports.get(first);
    return rest.reduce((owner, name) => this.membersOf(owner, names).get(name), start);
  }

  /** Returns { from, to, definition } for the name that touches `position`, if it is known. */
  nameAt(state, position) {
    const word = state.wordAt(position);
    const node = word && treeOf(state).resolveInner(word.to, -1);
    if (!/^(Variable|Property)Name$/.test(node?.name)) return undefined;
    const isKeywordArgument = node.parent.name === "ArgList" && node.nextSibling?.name === "AssignOp";
    const path = pathBefore(state, word.to);
    const definition = path && !isKeywordArgument && this.resolve(path, this.namesAt(state, word.to));
    return definition ? { from: word.from, to: word.to, definition } : undefined;
  }

  /** Returns the name of the given file that holds a definition. */
  fileOf(definition) {
    return this.given[definition.file]?.name;
  }
}

/**
 * Returns the dotted name that ends at `position`, such as ["disk", "sy"] or ["disk", ""]. It reads the text, because
 * the tree is broken while a name is unfinished. After an expression such as `f().`, there is no path.
 */
export function pathBefore(state, position) {
  const [text] = /[\p{L}\d_.]*$/u.exec(state.sliceDoc(Math.max(state.doc.lineAt(position).from, position - 200), position));
  return /^[.\d]/.test(text) ? undefined : text.split(".");
}

export const projectFacet = Facet.define({ combine: ([project]) => project });
