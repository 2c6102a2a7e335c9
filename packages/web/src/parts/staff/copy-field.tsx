import { useRef, useState } from "preact/hooks";
import { strings } from "../../strings/staff.ts";
import { copyText } from "../controls/copy-text.ts";

/** A text to hand on. */
export function CopyField({ label, text }: { label: string; text: string }) {
  const [copied, setCopied] = useState("");
  const field = useRef<HTMLInputElement>(null);
  const copy = async (): Promise<void> => setCopied((await copyText(field.current)) ? text : "");
  return (
    <div class="inline-form copy-field">
      <label>
        <span>{label}</span>
        <input ref={field} readOnly value={text} onFocus={(event) => event.currentTarget.select()} />
      </label>
      <button type="button" class="button" onClick={() => void copy()}>
        {copied === text ? strings.copied : strings.copy}
      </button>
    </div>
  );
}
