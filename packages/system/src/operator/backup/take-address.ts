// A restore takes the address of a backup from the books that have it. docs/operate/disaster-recovery.md explains the mark.
import type { KeyObject } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  endBook,
  lifeOf,
  liftMark,
  livingAmong,
  newMark,
  type OffSiteKey,
  type Origin,
  type Place,
  type Rival,
  rivalsIn,
  silenceOf,
} from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { NeedsOption } from "./needs-option.ts";

/** An idle book reads its mark within a minute. Its nodes then need about ten seconds to stop, and to confirm that. */
const STOP_MS = 120_000;
const LOOK_MS = 1_000;

export interface Takeover {
  readonly place: Place;
  /** This is the receipt key of the restored book. */
  readonly key: KeyObject;
  /** Without one of a book's off-site keys, a mark only stops its payouts. */
  readonly offSite?: readonly OffSiteKey[];
  /** These books have the same history under another receipt key. */
  readonly line?: ReadonlyMap<string, KeyObject>;
  readonly from: string | undefined;
  /** Whether a living book may be ended. */
  readonly replaces: boolean;
  /** If not, the restored book leaves the marks itself when it starts. */
  readonly startsNow: boolean;
  readonly progress: (line: string) => void;
  readonly watchMs?: number;
}

/**
 * Runs a restore, and ends the books that it replaces. If the restore fails, they go on.
 *
 * @param restore gets the ids of the books that are ended for it, and the marks that the restored book may leave
 */
export async function takingAddress<Result>(
  { place, key, offSite = [], line, from, replaces, startsNow, progress, watchMs }: Takeover,
  restore: (replaced: readonly string[], marks: NonNullable<Origin["marks"]>) => Promise<Result>,
): Promise<Result> {
  const publicKeys = offSite.map(({ publicKey }) => publicKey);
  const rivals = await rivalsIn(place, [key], { from, line, publicKeys });
  const markOf = ({ notes }: Rival) => newMark(notes, Date.now(), offSite);
  const marks = Object.fromEntries(
    await Promise.all(rivals.map(async (rival) => [rival.notes.id, await markOf(rival)] as const)),
  );
  if (!replaces && !startsNow) {
    // Such a restore ends no book, so it may be a rehearsal next to the real one.
    const living = await lookForLife(rivals, progress, watchMs);
    if (living !== undefined)
      progress(
        `book ${living.notes.id} is still running. If you start the restored book next to it, the restored one fences itself. To run a rehearsal, restore with --trial`,
      );
    return await restore([], marks);
  }
  const unmarked = rivals.filter(({ isMarked }) => !isMarked);
  const living = await watch(rivals, progress, watchMs);
  if (living !== undefined && !replaces)
    throw new NeedsOption(
      `book ${living.notes.id} is still running: it has just written to the backup storage. Nothing was changed. ` +
        "For a rehearsal, add --trial. To fence that book and replace it, add --replace",
    );
  const end = async (): Promise<void> => {
    for (const rival of unmarked) {
      await endBook(rival, await markOf(rival));
      progress(
        rival.life?.sign === undefined
          ? `book ${rival.notes.id} has a fencing marker, but its release does not read it: make sure that it never starts again`
          : `book ${rival.notes.id} is fenced. To undo that, see: quorumbook lift-mark --help`,
      );
    }
  };
  const ids = rivals.map(({ notes }) => notes.id);
  if (living === undefined) {
    const result = await restore(ids, marks);
    await end();
    return result;
  }
  // A living book must stop before the backup is read, or the bets in between would be lost.
  try {
    await end();
    await awaitStop(living, progress, watchMs);
    return await restore(ids, marks);
  } catch (error) {
    for (const rival of unmarked) await liftMark(rival, { at: Date.now(), replaced: [] }, offSite);
    progress(`book ${living.notes.id} keeps running, because the restore has failed`);
    throw error;
  }
}

/** Returns a book that writes a sign of life meanwhile. @throws CommandError if a book lives that cannot be ended */
export async function watch(
  rivals: readonly Rival[],
  progress: (line: string) => void,
  watchMs?: number,
): Promise<Rival | undefined> {
  const living = await lookForLife(rivals, progress, watchMs);
  if (living === undefined || living.life?.sign !== undefined) return living;
  throw new NeedsOption(
    `book ${living.notes.id} is still running, with a release that cannot be fenced. Nothing was changed. Stop it first, or add --trial for a rehearsal`,
  );
}

function lookForLife(
  rivals: readonly Rival[],
  progress: (line: string) => void,
  watchMs?: number,
): Promise<Rival | undefined> {
  for (const rival of rivals) {
    const seconds = Math.ceil(silenceOf(rival, watchMs) / 1000);
    if (seconds > 0) progress(`watching ${seconds} s for a heartbeat of book ${rival.notes.id} …`);
  }
  return livingAmong(rivals, watchMs);
}

/** @throws CommandError if the book lives on, and does not confirm that all its nodes have stopped */
async function awaitStop(rival: Rival, progress: (line: string) => void, watchMs?: number): Promise<void> {
  const { notes, key } = rival;
  progress(`waiting for all nodes of book ${notes.id} to stop, and to send their last entries …`);
  const markAt = (await notes.mark(key))?.at;
  for (let leftMs = STOP_MS; leftMs > 0; leftMs -= LOOK_MS) {
    const { hasStopped, stoppedBy = markAt } = (await notes.lastSign()) ?? {};
    // The sign may still confirm an earlier mark, which was lifted.
    if (hasStopped === true && stoppedBy === markAt) return;
    await sleep(LOOK_MS);
  }
  if ((await lookForLife([{ ...rival, life: await lifeOf(notes) }], progress, watchMs)) !== undefined)
    throw new CommandError(
      `book ${notes.id} has not confirmed that all its nodes have stopped, so a restore could lose bets. ` +
        "A node cannot read the backup storage, the backup fails, or --key is not that book's backup key. Run quorumbook check at that site, or stop the site, and try again",
    );
  progress(
    `book ${notes.id} has stopped its heartbeats without confirming that, so its last bets may be lost`,
  );
}
