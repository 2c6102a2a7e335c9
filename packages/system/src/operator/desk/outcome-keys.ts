import type { Game } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";

/** Reads outcomes by their keys or labels. One label of several words needs no quotes. */
export function outcomeKeys(
  { id, outcomes }: Pick<Game, "id" | "outcomes">,
  typed: readonly string[],
): string[] {
  const matchesOf = (word: string): Game["outcomes"] =>
    [
      outcomes.filter(({ key }) => key === word),
      outcomes.filter(({ label }) => label === word),
      outcomes.filter(({ key, label }) => [key, plain(label)].includes(plain(word))),
    ].find((found) => found.length > 0) ?? [];
  const refuse = (reason: string): never => {
    const known = outcomes.map(({ key, label }) => `${key} "${label}"`).join(", ");
    throw new CommandError(`${reason}. Game ${id} has ${known}`);
  };
  const joined = typed.join(" ");
  const isOneLabel = typed.length > 1 && matchesOf(joined).length > 0;
  if (isOneLabel && typed.every((word) => matchesOf(word).length > 0))
    refuse(`"${joined}" could be one outcome or several, so give their keys`);
  return (isOneLabel ? [joined] : typed).map((word) => {
    const [match, other] = matchesOf(word);
    if (other !== undefined) refuse(`several outcomes are called "${word}", so give a key`);
    return match?.key ?? refuse(`unknown_outcome: there is no outcome "${word}"`);
  });
}

function plain(label: string): string {
  return label.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase();
}
