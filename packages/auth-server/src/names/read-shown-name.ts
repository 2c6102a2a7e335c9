import { cleanText } from "@quorumbook/server-kit";
import { invalidField } from "../http/problem.ts";
import { lookOf } from "./look-of.ts";

const LENGTH_MAX = 32;
/** Controls, private and unassigned characters, and piles of accents that would cover the next row. Joiners are allowed. */
const UNPRINTABLE = /(?![\u200C\u200D])\p{C}|[\p{Mn}\p{Me}]{5}|\p{M}{8}/u;
/** The flags of England, Scotland and Wales are spelt with invisible tags, which are refused anywhere else. */
const TAGGED_FLAG = /\u{1F3F4}[\u{E0061}-\u{E007A}]{5}\u{E007F}/gu;
const EMOJI = /[\p{Extended_Pictographic}\p{Regional_Indicator}\u20E3]/u;

/**
 * Returns the name as it is stored, or null for an empty text.
 *
 * @throws ProblemError `invalid_request`
 */
export function readShownName(text: string | null | undefined): string | null {
  const name = cleanText(text ?? "");
  if (name === "") return null;
  const isVisible = EMOJI.test(name) || /[\p{L}\p{N}]/u.test(lookOf(name));
  if (
    Array.from(name).length > LENGTH_MAX ||
    UNPRINTABLE.test(name.replaceAll(TAGGED_FLAG, "")) ||
    !isVisible
  ) {
    throw invalidField(
      "/shownName",
      `must have at most ${LENGTH_MAX} printable characters, with a letter, digit or emoji`,
    );
  }
  return name;
}
