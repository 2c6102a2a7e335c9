// What a continuous backup says that it has. Its last heartbeat states that, and each part is compared with it.
import type { Segment } from "@quorumbook/betting-core";
import type { BookNotes, DueFiles, Notes, Position } from "@quorumbook/node-server/operations";
import { numbersOf } from "../archive/needed-segments.ts";
import { type Damage, keyFieldOf } from "./damage.ts";
import { type Gap, type Shortfall, type Shortfalls, timeOf } from "./gaps.ts";
import type { FoundAccounts } from "./stored-accounts.ts";
import { entryWords, type Target } from "./target.ts";
import { shortAccounts } from "./witness.ts";

type Sign = Notes["alive"];

export interface Claims extends NonNullable<Sign["stored"]> {
  /** The heartbeat's time, and the last entry that was committed then. */
  readonly sign?: Position;
  /** The accounts have all that the book had witnessed by this entry or time. */
  readonly witnessed?: Pick<Target, "index" | "time"> | undefined;
}

/** Call it before anything else is listed. Whatever it claims is then stored already, also while the book runs. */
export async function claimsOf(notes: BookNotes, sign: Sign | undefined): Promise<Claims> {
  // After a fork, the heartbeat may be the other history's.
  if (sign === undefined || sign.writer !== undefined) return {};
  const { stored } = sign;
  if (stored === undefined) return { sign, ...(await claimsByTime(notes, sign)) };
  return { sign, ...stored, witnessed: stored.accounts && { index: stored.accounts.index } };
}

/** Releases up to 1.0.0 state only when each part was last complete. */
async function claimsByTime(notes: BookNotes, sign: Sign): Promise<Claims> {
  const numbers = await notes.signNumbers();
  const first = (await notes.read("alive"))?.says;
  // Until a part is first complete, they repeat the first heartbeat's time. After a correction, they keep the wrong clock's.
  const credible = (at: number | undefined): number | undefined =>
    at !== undefined && first !== undefined && at > first.at && at <= sign.at ? at : undefined;
  const [book, accounts] = [credible(sign.completeAt?.book), credible(sign.completeAt?.accounts)];
  const before = numbers.length < 2 ? undefined : (await notes.readSign(numbers.at(-2)))?.says;
  return {
    index: before !== undefined && book !== undefined && before.at < book ? before.index : undefined,
    witnessed: accounts === undefined ? undefined : { time: accounts - 1 },
  };
}

/** @param end where the backup's entries end */
export function compareBook(claims: Claims, end: Position, committed: number): Shortfalls {
  const { index = 0, sign } = claims;
  const entries = (last: number): string =>
    last === end.index + 1 ? `entry ${last}` : `the entries ${end.index + 1} to ${last}`;
  if (sign !== undefined && index > end.index) {
    const found = end.index === 0 ? "there is no log" : `the book ends with ${entryWords(end)}`;
    const text = `${found}, but the heartbeat of ${timeOf(sign.at)} says that the backup has ${entries(index)}`;
    return { gaps: [{ part: "book", text, toGoOn: "continue with this book", isHole: false }], lags: [] };
  }
  const last = Math.max(committed, sign?.index ?? 0);
  return {
    gaps: [],
    lags: last > end.index ? [{ part: "book", text: `${entries(last)}, not uploaded yet` }] : [],
  };
}

export function compareBatches(
  { accounts: claimed, sign }: Claims,
  { accounts }: FoundAccounts,
  copiedAt = 0,
): Gap | undefined {
  if (claimed === undefined || sign === undefined) return undefined;
  const heartbeat = `the heartbeat of ${timeOf(sign.at)} says that the backup has`;
  if (accounts === undefined)
    return {
      ...shortAccounts(`there is no copy of the accounts, but ${heartbeat} one`),
      toGoOn: "continue without accounts",
    };
  // A later copy may be of a restored user database, whose batches begin again.
  if (accounts.whole.at > claimed.copyAt || (accounts.upTo ?? 0) >= claimed.batch) return undefined;
  return shortAccounts(`the accounts end at ${timeOf(copiedAt)}, but ${heartbeat} later changes`);
}

/**
 * @param due the leader has admitted that these files may be late
 * @param failures says for each file that the book needs, and that could not be read, why
 */
export function compareArchive(
  { segments = 0 }: Claims,
  due: readonly DueFiles[],
  failures: ReadonlyMap<Segment, Damage>,
): Shortfalls {
  const groups = Map.groupBy(failures, ([{ number }, { kind, state }]) => {
    if (kind !== "missing") return state;
    const isLate = number > segments && due.some(({ first, last }) => first <= number && number <= last);
    return isLate ? NOT_UPLOADED : "missing";
  });
  const gaps: Gap[] = [];
  const lags: Shortfall[] = [];
  for (const [state, members] of groups) {
    const one = archiveGap(
      members.map(([{ number }]) => number),
      state,
    );
    if (state !== NOT_UPLOADED) gaps.push({ ...one, ...keyFieldOf(members[0]![1]) });
    else lags.push({ ...one, text: `${one.text}, or lost on the nodes too` });
  }
  return { gaps, lags };
}

const NOT_UPLOADED = "not uploaded yet";

export function archiveGap(numbers: readonly number[], state: string): Gap {
  const which = numbersOf(numbers.toSorted((a, b) => a - b));
  const files =
    numbers.length === 1 ? `segment ${which} of the archive is` : `segments ${which} of the archive are`;
  const toGoOn = "continue without those old bets and statements, but with all balances and open bets";
  return { part: "archive", text: `${files} ${state}`, toGoOn, isHole: false };
}
