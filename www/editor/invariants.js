// The invariants of a program have names of their own: another `sim`, and nodes whose fields are the program's variables.

const MARKER = /^# file: invariants\.py\s*$/m;

const BUILT_IN_FIELDS = {
  id: "The node's name, such as `n1`.",
  restarts: "How often the node has restarted.",
  has_sent: "Whether the node has sent a message to another node since it last started.",
};

/** Returns the position at which the invariants begin under a program. */
export const invariantsStart = (text) => MARKER.exec(text)?.index ?? Infinity;

/** Returns the definition of the parameter `node`. `topLevel` has the program's names with their definitions. */
export function copiedNode(parameter, topLevel) {
  const variables = topLevel.map(([, definition]) => definition).filter(({ kind }) => kind === "variable");
  // A field has no place in this editor, so F12 stays at the parameter.
  const { file, from } = parameter;
  const builtIn = Object.entries(BUILT_IN_FIELDS).map(([name, description]) => ({ kind: "variable", name, description }));
  return { ...parameter, fields: [...variables, ...builtIn].map((field) => ({ ...field, file, from })) };
}
