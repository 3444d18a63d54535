// Builds the elements of tooltips and of the reference. All text stays text.

/** `attributes` are HTML attributes. Children that are empty or false are left out. */
export function element(tag, attributes, ...children) {
  const node = document.createElement(tag);
  if (tag === "code" || tag === "kbd") node.translate = false;
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children.flat().filter(Boolean));
  return node;
}

/** Shows the parts of a text that are in backticks as code. */
export const withCode = (text) => text.split(/`([^`\n]+)`/).map((part, index) => (index % 2 ? element("code", {}, part) : part));

/** Shows how a definition is used, such as `await rpc(dest, body)`. The parameter with the index `active` is marked. */
export function usageOf({ prefix = "", title, name, parameters, suffix }, active) {
  const parameter = (text, index) => [index > 0 && ", ", index === active ? element("mark", {}, text) : text];
  const list = parameters ? ["(", ...parameters.flatMap(parameter), ")"] : [];
  return element("code", { class: "usage" }, prefix, element("b", {}, title ?? name), list, suffix);
}
