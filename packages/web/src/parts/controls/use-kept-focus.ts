import { useEffect, useRef } from "preact/hooks";

/**
 * Focuses the box when the focused element inside it disappears. No button gets the focus, so a second Enter confirms
 * nothing.
 *
 * @param shown identifies the content; the focus is checked when it changes
 */
export function useKeptFocus<Box extends HTMLElement>(shown: string | undefined) {
  const box = useRef<Box>(null);
  const before = useRef(shown);
  const hadFocus = useRef(false);
  // Check before rendering, while the focused element still exists.
  if (before.current !== shown) hadFocus.current = box.current?.contains(document.activeElement) === true;
  useEffect(() => {
    before.current = shown;
    if (hadFocus.current && document.activeElement === document.body) {
      box.current?.focus({ preventScroll: true });
    }
    hadFocus.current = false;
  }, [shown]);
  return box;
}
