import "../../styles/list.css";
import { useState } from "preact/hooks";
import { list as words } from "../../strings/list.ts";
import { strings } from "../../strings/staff.ts";
import { piecesOf } from "./marked-text.ts";

/** An item's sentences, with commands that can be copied and links to the manual. */
export function Remedy({ text }: { text: string }) {
  return (
    <>
      {piecesOf(text).map((piece, at) => {
        if (piece.type === "command") return <Command key={at} text={piece.text} />;
        return piece.type === "manual" ? (
          <ManualLink key={at} path={piece.text} text={words.theManual} />
        ) : (
          piece.text
        );
      })}
    </>
  );
}

/** Only a secure address has a clipboard. Elsewhere, a press on the command selects all of it. */
export function Command({ text }: { text: string }) {
  const [isCopied, setCopied] = useState(false);
  const copy = (): Promise<void> =>
    navigator.clipboard.writeText(text).then(
      () => setCopied(true),
      () => setCopied(false),
    );
  return (
    <span class="command">
      <code>{text}</code>
      {"clipboard" in navigator && (
        <button
          type="button"
          aria-label={`${isCopied ? strings.copied : strings.copy}: ${text}`}
          onClick={() => void copy()}
          onBlur={() => setCopied(false)}
        >
          {isCopied ? strings.copied : strings.copy}
        </button>
      )}
    </span>
  );
}

/** The book serves the manual of its own release. @param path begins with `docs/` */
export function ManualLink({ path, text }: { path: string; text: string }) {
  return (
    <a class="manual-link" href={`/${path}`} target="_blank" rel="noreferrer">
      {text}
    </a>
  );
}
