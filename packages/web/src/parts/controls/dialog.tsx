import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { writes } from "../../page/client.ts";

const FOCUSABLE = ":is(a[href], button, input, select, textarea, summary):not(:disabled)";

/** The browser's modal dialog. On closing, the focus returns to where it was. Cancel stops the writes that it has begun. */
export function Dialog(props: { title: string; onClose: () => void; children: ComponentChildren }) {
  const box = useRef<HTMLDialogElement>(null);
  const heading = useId();
  const scope = useRef({ title: props.title, close: props.onClose }).current;
  Object.assign(scope, { title: props.title, close: props.onClose });
  useLayoutEffect(() => writes.enter(scope), []);
  // It opens before the next frame, so that a second press cannot reach the page behind it.
  useLayoutEffect(() => {
    const ancestors = ancestorsOf(document.activeElement);
    box.current?.showModal();
    // Removing the dialog loses the focus. Wait a frame, so that the page shows the result of the action.
    return () => requestAnimationFrame(() => returnFocus(ancestors));
  }, []);
  return (
    <dialog
      ref={box}
      aria-labelledby={heading}
      onClose={props.onClose}
      onCancel={({ target }) => target === box.current && writes.cancel(scope)}
    >
      <h2 id={heading}>{props.title}</h2>
      {props.children}
    </dialog>
  );
}

/** The element and its ancestors, innermost first. */
function ancestorsOf(element: Element | null): readonly Element[] {
  return element === null ? [] : [element, ...ancestorsOf(element.parentElement)];
}

/** Focuses the element that had the focus, or the first focusable one in its nearest remaining ancestor. */
function returnFocus(ancestors: readonly Element[]): void {
  if (document.activeElement !== document.body) return;
  const nearest = ancestors.find((element) => element.isConnected && element !== document.body);
  // If the whole page was replaced, its first link is "Skip to content", which would cover the header.
  const next = nearest?.matches(FOCUSABLE)
    ? nearest
    : (nearest?.querySelector("main") ?? nearest?.querySelector(FOCUSABLE));
  if (next instanceof HTMLElement) next.focus({ preventScroll: true });
}
