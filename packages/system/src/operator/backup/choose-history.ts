// After a fork, a book's backup has several histories. None is the obvious one, so the operator must choose.
import {
  comparePosition,
  type History,
  type LogPosition,
  positionIn,
} from "@quorumbook/betting-core/internal";
import { BookCopy, BookNotes, isPartOf, NO_SNAPSHOT } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { NeedsOption } from "./needs-option.ts";

/** One history, with the time of its last object. */
interface Branch extends History {
  readonly at: number;
}

/**
 * Limits the copy to one history, if it has several.
 *
 * @param wanted the id of a leadership at which only one history ends, or which only one has
 * @throws CommandError that lists them
 */
export async function chooseHistory(copy: BookCopy, wanted: string | undefined): Promise<BookCopy> {
  const branches = await branchesOf(copy);
  if (branches.length <= 1 && wanted === undefined) return copy;
  const having = branches.filter(({ leaderships }) => leaderships.some(({ id }) => id === wanted));
  const chosen =
    having.length === 1 ? having[0] : having.find((one) => positionIn(one).leadership === wanted);
  if (chosen !== undefined) return new BookCopy(copy.place, copy.id, { history: () => chosen });
  if (branches.length <= 1) throw new CommandError(`book ${copy.id} has not forked. Leave out --history`);
  const rows = branches.map((branch) => [
    positionIn(branch).leadership,
    `${forkOf(branch, branches) + 1} to ${branch.index}`,
    new Date(branch.at).toISOString(),
  ]);
  throw new NeedsOption(
    `book ${copy.id} has forked, so its backup has these histories:\n${table([["history", "own entries", "last entry"], ...rows])}\n` +
      "Choose one with --history ID. To look into one first, restore it with --trial",
  );
}

/** Lists the histories that no other one continues, the one with the newest entry first. */
async function branchesOf(copy: BookCopy): Promise<Branch[]> {
  const notes = new BookNotes(copy.place, copy.id);
  const ancestries: History["leaderships"][] = [];
  const ancestryOf = (leadership: string) =>
    ancestries.find((all) => all.some(({ id }) => id === leadership));
  for (const position of (await notes.announcements()).toReversed()) {
    const note = ancestryOf(position.leadership) ? undefined : await notes.readAnnouncement(position);
    if (note !== undefined) ancestries.push(note.says.leaderships);
  }
  if (ancestries.length === 0) return [];
  const ends = new Map<string, LogPosition & { readonly at: number }>();
  for (const objects of [await copy.snapshots(), copy.entriesAfter(NO_SNAPSHOT)])
    for await (const { position, at } of objects)
      if (position !== undefined && position.index > (ends.get(position.leadership)?.index ?? 0))
        ends.set(position.leadership, { ...position, at });
  const branches: Branch[] = [];
  for (const end of [...ends.values()].toSorted((a, b) => b.index - a.index)) {
    const ancestry = ancestryOf(end.leadership);
    if (ancestry === undefined || branches.some((branch) => isPartOf(branch, end))) continue;
    const leaderships = ancestry.slice(0, ancestry.findIndex(({ id }) => id === end.leadership) + 1);
    branches.push({ index: end.index, at: end.at, leaderships });
  }
  return branches.toSorted((a, b) => b.at - a.at);
}

/** The last index that the branch shares with another one. */
function forkOf(branch: Branch, all: readonly Branch[]): number {
  const compared = all.map((other) => comparePosition(branch, positionIn(other), other.leaderships));
  return Math.max(...compared.map((one) => (one.is === "diverged" ? one.at : 0)));
}
