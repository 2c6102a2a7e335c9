import { useState } from "preact/hooks";
import { strings } from "../../strings/staff.ts";

/** A text to hand on. Only secure addresses have a clipboard; elsewhere the focus selects the text. */
export function CopyField({ label, text }: { label: string; text: string }) {
  const [copied, setCopied] = useState("");
  const copy = (): Promise<void> =>
    navigator.clipboard.writeText(text).then(
      () => setCopied(text),
      () => setCopied(""),
    );
  return (
    <div class="inline-form copy-field">
      <label>
        <span>{label}</span>
        <input readOnly value={text} onFocus={(event) => event.currentTarget.select()} />
      </label>
      {"clipboard" in navigator && (
        <button type="button" class="button" onClick={() => void copy()}>
          {copied === text ? strings.copied : strings.copy}
        </button>
      )}
    </div>
  );
}
