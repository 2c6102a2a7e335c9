import "../../styles/site.css";
import { useEffect } from "preact/hooks";
import { reloadWhenUp } from "../../api/reload.ts";
import { draft, PREVIEW_ADDRESS, storedDraft } from "../../page/site.ts";
import { owner } from "../../strings/owner.ts";

/** Marks the tab of the preview, and keeps it in step with the form in the other tab. */
export function PreviewBar() {
  useEffect(() => {
    followDraft();
    addEventListener("storage", followDraft);
    return () => removeEventListener("storage", followDraft);
  }, []);
  return (
    <p class="preview-bar" role="status" lang="en">
      {owner.site.isPreview}
    </p>
  );
}

function followDraft(): void {
  const [next] = storedDraft.load();
  if (next?.language === draft.peek()?.language) draft.value = next;
  else {
    // Another language needs a new load, and so does the published site once the form is closed.
    history.replaceState(null, "", PREVIEW_ADDRESS);
    void reloadWhenUp();
  }
}
