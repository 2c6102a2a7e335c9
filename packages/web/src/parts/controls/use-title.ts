import { useEffect } from "preact/hooks";
import { site } from "../../page/site.ts";

/** Names the page in the tab and in the reader's history. */
export function useTitle(title: string): void {
  const { name } = site.value;
  useEffect(() => {
    document.title = `${title} · ${name}`;
  }, [title, name]);
}
