import { useEffect, useRef } from "preact/hooks";

/** Asks before a link leaves a form with unsaved changes. @returns a function that ends the asking, once they are saved */
export function useLeaveQuestion(hasChanges: boolean, question: string): () => void {
  const isSaved = useRef(false);
  useEffect(() => {
    if (!hasChanges) return undefined;
    const onClick = (event: MouseEvent): void => {
      const link = event.target instanceof Element ? event.target.closest("a") : null;
      const leaves =
        link?.target === "" && link.pathname !== location.pathname && !link.hasAttribute("download");
      if (leaves && !isSaved.current && !confirm(question)) event.preventDefault();
    };
    addEventListener("click", onClick, true);
    return () => removeEventListener("click", onClick, true);
  }, [hasChanges]);
  return () => void (isSaved.current = true);
}
