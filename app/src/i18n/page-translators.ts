// A page translator replaces text nodes, and Preact would go on updating the ones that it removed.

import { options, type VNode } from "preact";

/** Marks an element whose text is rewritten through the element, which is safe whatever became of its node. */
const WHOLE = "data-text";
/** Marks an element that a component withholds, with everything in it. */
const SECRET = "data-secret";
/** On these, Preact sets attributes only. */
const SVG_TEXTS = ["text", "tspan", "title", "desc"];

function label({ type, props }: VNode<Record<string, unknown>>): void {
  if (typeof type !== "string") return;
  if (props.translate === false) props[SECRET] = "";
  if (typeof props.children === "string" && !SVG_TEXTS.includes(type))
    Object.assign(props, { textContent: props.children, children: undefined, [WHOLE]: "" });
}

/** Digits are withheld too, because translators change separators. */
const mustStay = (text: Node, parent: Element): boolean =>
  !parent.hasAttribute(WHOLE) || /\d/.test(text.nodeValue ?? "") || parent.closest(`[${SECRET}]`) !== null;

function mark(node: Node): void {
  const parent = node.parentElement;
  // Markdown is only ever replaced whole.
  if (parent === null || parent.closest(".markdown, font")) return;
  if (node.nodeType !== Node.TEXT_NODE) node.childNodes.forEach(mark);
  else if (mustStay(node, parent)) parent.translate = false;
  else if (!parent.translate) parent.translate = true;
}

/** Keeps translators away from the text below `root` that would go stale, and leaves them the rest. */
export function guardFromTranslators(root: Element): void {
  const earlier = options.vnode;
  options.vnode = (node) => {
    earlier?.(node);
    label(node);
  };
  new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) {
      if (type === "characterData") mark(target);
      else addedNodes.forEach(mark);
    }
  }).observe(root, { subtree: true, childList: true, characterData: true });
}
