// Keeps the page working while the browser translates it.
//
// A translator replaces text nodes with its own. Yew still holds the old nodes, so its updates would be invisible, and
// inserting before such a node would panic. This script wraps the three DOM operations that Yew uses for children.
// Before one of them touches a translated element, the element gets its original children back. The translator then
// sees new text and translates it again.

const CODE_TAGS = new Set(["CODE", "KBD", "PRE", "TEXTAREA"]);

const { insertBefore, removeChild } = Node.prototype;
const nodeValue = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue");

const originalChildren = new WeakMap();
const originalParent = new WeakMap();
const originalText = new WeakMap();
const observer = new MutationObserver(rememberOriginals);

// Undoes the mutations of `parent` on a list of its children.
function childrenBefore(parent, mutations) {
  let children = [...parent.childNodes];
  for (const { addedNodes, removedNodes, previousSibling } of mutations.reverse()) {
    const added = new Set(addedNodes);
    children = children.filter((child) => !added.has(child));
    children.splice(children.indexOf(previousSibling) + 1, 0, ...removedNodes);
  }
  return children;
}

function rememberOriginals(mutations) {
  for (const { type, target, oldValue, removedNodes } of mutations) {
    if (type === "characterData" && !originalText.has(target)) originalText.set(target, oldValue);
    if (originalChildren.has(target) || ![...removedNodes].some((node) => node instanceof Text)) continue;
    const children = childrenBefore(target, mutations.filter((mutation) => mutation.target === target));
    originalChildren.set(target, children);
    for (const child of children) originalParent.set(child, target);
  }
}

// Children that are still in their place are not moved, so that they keep the focus.
function restore(parent) {
  const children = originalChildren.get(parent);
  if (!children) return;
  originalChildren.delete(parent);
  for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
  children.forEach((child, index) => {
    if (originalText.has(child)) child.data = originalText.get(child);
    originalParent.delete(child);
    if (parent.childNodes[index] !== child) insertBefore.call(parent, child, parent.childNodes[index] ?? null);
  });
}

// Runs one of the page's own operations on `node`, and hides its mutations from the observer.
function update(node, operation, ...operands) {
  rememberOriginals(observer.takeRecords());
  restore(node instanceof Text ? originalParent.get(node) : node);
  // To change the word order, a translator can replace a whole inline element with a copy.
  for (let lost = node; lost && !lost.isConnected; lost = lost.parentNode) restore(originalParent.get(lost));
  const result = operation.apply(node, operands);
  observer.takeRecords();
  return result;
}

// Most translators run in isolation and bypass the wrappers. Those that run as a script of the page are recognised by
// their <font> elements.
const isTranslation = (node) => node?.nodeName === "FONT";

Node.prototype.insertBefore = function (child, next) {
  if (CODE_TAGS.has(child.nodeName)) child.setAttribute("translate", "no");
  return isTranslation(child) ? insertBefore.call(this, child, next) : update(this, insertBefore, child, next);
};

Node.prototype.removeChild = function (child) {
  const isReplaced = child instanceof Text && [child.previousSibling, child.nextSibling].some(isTranslation);
  const isByTranslator = isTranslation(child) || (isReplaced && !originalChildren.has(this));
  return isByTranslator ? removeChild.call(this, child) : update(this, removeChild, child);
};

Object.defineProperty(Node.prototype, "nodeValue", {
  ...nodeValue,
  set(text) {
    update(this, nodeValue.set, text);
    originalText.delete(this);
  },
});

observer.observe(document.getElementById("app"), { subtree: true, childList: true, characterDataOldValue: true });
