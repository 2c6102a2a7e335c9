import { editDistance } from "@quorumbook/server-kit";

/**
 * Asks whether the user meant one of these commands, such as `game settle` for `settle` or `setle`.
 *
 * @returns an empty text if none is close
 */
export function suggestCommand(typed: string, commands: readonly string[]): string {
  const word = typed.slice(0, 40).toLowerCase();
  const edits = commands.map((command) => editDistance(word, command.replace(/^.* /, "")));
  const fewest = Math.min(word.length > 4 ? 2 : 1, ...edits);
  const meant = commands.filter((_, at) => edits[at] === fewest);
  if (meant.length === 0) return "";
  return `(Did you mean ${new Intl.ListFormat("en", { type: "disjunction" }).format(meant)}?)`;
}
