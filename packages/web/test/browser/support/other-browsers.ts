// Scripts that make Chromium behave as other people's browsers do. They run in the page.

/** Replaces each text with a <font> element, as Chrome's translation does. The "translation" is in capitals. */
export function translatePage(): void {
  const translate = (element: Element): void => {
    if (element.matches("font, option, [translate=no]")) return;
    for (const node of Array.from(element.childNodes)) {
      if (node instanceof Element) translate(node);
      else
        node.replaceWith(
          // oxlint-disable-next-line typescript/no-deprecated -- translators insert this element
          Object.assign(document.createElement("font"), { textContent: node.textContent?.toUpperCase() }),
        );
    }
  };
  translate(document.body);
  new MutationObserver(() => translate(document.body)).observe(document.body, {
    childList: true,
    subtree: true,
  });
}

/** Removes what iOS 15.4 or Firefox 115 lack. */
export function removeNewFeatures(): void {
  const missing: [object, ...string[]][] = [
    [Promise, "withResolvers", "try"],
    [Object, "groupBy"],
    [Map, "groupBy"],
    [Array, "fromAsync"],
    [Intl, "Segmenter", "DurationFormat"],
    [AbortSignal, "any", "timeout"],
    [Array.prototype, "toSorted", "toReversed", "toSpliced", "with"],
    [HTMLFormElement.prototype, "requestSubmit"],
    [URL, "canParse", "parse"],
    [String.prototype, "isWellFormed", "toWellFormed"],
    [Set.prototype, "union", "difference", "intersection"],
    [Element.prototype, "moveBefore"],
    [globalThis, "Notification", "requestIdleCallback"],
  ];
  for (const [owner, ...names] of missing) for (const name of names) Reflect.deleteProperty(owner, name);
}

/** A browser that keeps no data of sites refuses locks as well. */
export function blockStorageAndSockets(): void {
  const refuse = (): never => {
    throw new DOMException("Access is denied.", "SecurityError");
  };
  for (const name of ["localStorage", "sessionStorage", "WebSocket"])
    Object.defineProperty(globalThis, name, { get: refuse });
  LockManager.prototype.request = async () => refuse();
}
