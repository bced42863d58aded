// A page translator replaces text nodes, and React would go on updating the ones that it removed.

/**
 * React tags each text node that it holds on to. Any other text it rewrites through its element, which is safe.
 * Digits are withheld too, because translators change separators.
 */
const mustStay = (text: Node): boolean => Object.keys(text).length > 0 || /\d/.test(text.nodeValue ?? "");

function mark(node: Node): void {
  const parent = node.parentElement;
  // Markdown is only ever replaced whole.
  if (parent === null || parent.closest(".markdown, font")) return;
  if (node.nodeType !== Node.TEXT_NODE) node.childNodes.forEach(mark);
  else if (mustStay(node)) parent.translate = false;
  else if (!parent.translate) parent.translate = true;
}

/** Keeps translators away from the text below `root` that would go stale, and leaves them the rest. */
export function guardFromTranslators(root: Element): void {
  new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) {
      if (type === "characterData") mark(target);
      else addedNodes.forEach(mark);
    }
  }).observe(root, { subtree: true, childList: true, characterData: true });
}
