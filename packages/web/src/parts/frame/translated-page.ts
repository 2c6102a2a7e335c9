// A browser that translates a page replaces its text nodes with <font> elements. Preact would keep changing the nodes
// that are gone, and a bettor would accept a price that is out of date. So on a translated page each text gets an
// element of its own, keyed by the text: a new text is then a new element, which the browser translates in turn.
import { type ComponentChildren, Fragment, h, options } from "preact";

const WRAPPER = "x-text";
/** Elements that can hold nothing but plain text. */
const PLAIN = new Set([WRAPPER, "option", "textarea", "text", "title"]);

/** @param drawAgain must create all elements again; called once, when a translation begins */
export function surviveTranslation(root: Element, drawAgain: () => void): void {
  // oxlint-disable-next-line typescript/no-deprecated -- translators insert this element
  const fonts = root.getElementsByTagName("font");
  const observer = new MutationObserver(() => {
    if (fonts.length === 0) return;
    observer.disconnect();
    const next = options.vnode?.bind(options);
    options.vnode = (node) => {
      const holdsText = typeof node.type === "string" ? !PLAIN.has(node.type) : node.type === Fragment;
      if (holdsText) node.props.children = wrapped(node.props.children, 0);
      next?.(node);
    };
    drawAgain();
  });
  observer.observe(root, { childList: true, subtree: true });
}

function wrapped(child: ComponentChildren, position: number): ComponentChildren {
  if (Array.isArray(child)) return child.map(wrapped);
  if (typeof child !== "string" && typeof child !== "number") return child;
  return child === "" ? null : h(WRAPPER, { key: `${position} ${child}` }, child);
}
