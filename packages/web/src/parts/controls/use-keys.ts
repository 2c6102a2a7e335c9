import { useLayoutEffect } from "preact/hooks";

/** Handles keys while no dialog is open. @param onKey returns whether it has used the key */
export function useKeys(onKey: (event: KeyboardEvent) => boolean): void {
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      if (!event.defaultPrevented && !document.querySelector("dialog[open]") && onKey(event))
        event.preventDefault();
    };
    addEventListener("keydown", listen);
    return () => removeEventListener("keydown", listen);
  }, [onKey]);
}
