import { splitAtLinks } from "../../text/page-text.ts";

/** A text of the owner's, with its https addresses as links. */
export function withLinks(text: string) {
  return splitAtLinks(text).map((part, position) =>
    position % 2 === 0 ? (
      part
    ) : (
      <a key={position} href={part} rel="noreferrer">
        {part}
      </a>
    ),
  );
}
