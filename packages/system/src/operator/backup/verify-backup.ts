import { checkAccounts, haveLost } from "@quorumbook/auth-server";
import { checkBook } from "@quorumbook/betting-core";
import { loginIdsOf } from "@quorumbook/betting-core/internal";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { verifyArchive } from "../archive/verify-archive.ts";
import type { Output } from "../lib/output.ts";
import { describeAccounts } from "./describe-accounts.ts";
import { type Gap, shortfallLines, textsOf } from "./gaps.ts";
import type { Restorable } from "./restorable.ts";

/** A continuous backup is stale after this many minutes. */
export const AGE_MINUTES_MAX = 5;

export interface Demands {
  readonly hasKey: boolean;
  /** Without it, a continuous backup has the default limit, and a file has none. */
  readonly maxAge?: number | undefined;
  /** The operator has asked for an earlier state, which is old on purpose. */
  readonly isEarlier: boolean;
  /** The operator has named the book. If it has ended, nobody expects its backup to be fresh. */
  readonly isNamed: boolean;
  /** The operator wants to know whether a restore with --accept-gaps would work. */
  readonly acceptsGaps?: boolean;
  readonly hasAccountsTime?: boolean;
  /** This is the time before the backup was read, which can take long. */
  readonly now: number;
}

interface Fault {
  readonly word: string;
  readonly message: string;
  readonly code: number;
}

/** Rehearses a restore: it reads every byte that one would read, and checks the book's invariants. */
export async function verifyBackup(state: Restorable, demands: Demands, output: Output): Promise<void> {
  const { clusterId, nodeId, index, at, book } = state;
  checkBook(book);
  const { json: archive, lines } = await verifyArchive(
    book,
    state.archive,
    output.progress,
    state.archivePlace,
  );
  const copied = state.copied ?? (state.accounts && (await checkAccounts(state.accounts())));
  const accounts = copied && describeAccounts(copied, book);
  const [firstCustomer] = loginIdsOf(book);
  const isEmptied =
    state.life?.isEmptied === true ||
    (copied === undefined
      ? state.life !== undefined || state.gaps.some(({ part, isHole }) => part === "accounts" && !isHole)
      : haveLost(copied, firstCustomer));
  // The operator has named a time before the oldest copy.
  const [tooEarly] =
    demands.hasAccountsTime && copied === undefined && demands.acceptsGaps !== true
      ? state.gaps.filter(({ part }) => part === "accounts")
      : [];
  if (tooEarly !== undefined) throw new CommandError(tooEarly.text, exitCodes.damaged);
  const gaps = state.gaps.filter(({ part }) => part === "archive" || demands.acceptsGaps !== true);
  const lacksSegments = archive.missing.length + archive.damaged.length > 0;
  // Accounts that are missing altogether have their own fault, and their own exit code.
  const hasOwnFault = ({ part, isHole }: Gap): boolean => isEmptied && part === "accounts" && !isHole;
  const faults = [
    !gaps.every(hasOwnFault) && shortness(gaps, state.life !== undefined),
    lacksSegments && state.life === undefined && LACKS_SEGMENTS,
    isEmptied && (state.life === undefined && copied === undefined ? FILE_LACKS_ACCOUNTS : LACKS_ACCOUNTS),
    staleness(state, demands),
  ].filter((fault) => fault !== false);
  const [first] = faults;
  const word = first?.word ?? (state.gaps.length > 0 ? "incomplete" : "sound");
  const digest = book.digest();
  const time = new Date(at).toISOString();
  const completeAt = state.life && new Date(state.life.completeAt).toISOString();
  output.answer(
    {
      sound: word === "sound",
      clusterId,
      nodeId,
      index,
      at: time,
      completeAt,
      digest,
      archive,
      accounts: accounts?.json,
      missing: textsOf(state),
    },
    [
      `${word}: cluster ${clusterId} as ${nodeId} had it, up to entry ${index}; digest ${digest}`,
      `its last entry is of ${time}`,
      ...(completeAt === undefined ? [] : [`the backup was last complete at ${completeAt}`]),
      ...lines,
      ...(accounts?.lines ?? [
        demands.hasKey || isEmptied ? "it has no accounts" : "accounts were not checked: add --key",
      ]),
      ...shortfallLines(state),
    ].join("\n"),
  );
  if (first) throw new CommandError(faults.map(({ message }) => message).join("\n"), first.code);
}

function shortness(gaps: readonly Gap[], isContinuous: boolean): Fault {
  const remedy = isContinuous
    ? "If this is a copy of the backup, copy it again. If the book still runs, the leader uploads what is missing within an hour, and a corrupt object once you have deleted it"
    : "Make a new backup";
  const message = gaps.some(({ hasOtherKey }) => hasOtherKey)
    ? "a part of the backup is encrypted to another key. Delete nothing, and verify it with both keys in one file"
    : `the backup has ${gaps.length === 1 ? "a gap" : `${gaps.length} gaps`}, so a restore needs --accept-gaps. ${remedy}`;
  return { word: "incomplete", message, code: exitCodes.damaged };
}

const LACKS_SEGMENTS: Fault = {
  word: "incomplete",
  message: "the backup lacks these segments. Another backup to its folder copies them again",
  code: exitCodes.damaged,
};

const LACKS_ACCOUNTS: Fault = {
  word: "incomplete",
  message:
    "the newest copy of the accounts is missing, or was emptied. Check auth-server's database and its QUORUMBOOK_BACKUP_KEY",
  code: exitCodes.incomplete,
};

const FILE_LACKS_ACCOUNTS: Fault = {
  word: "incomplete",
  message:
    "the backup has no accounts. Put their file next to it, or make a new backup, which says how to include them",
  code: exitCodes.incomplete,
};

function staleness({ at, life }: Restorable, { maxAge, isEarlier, isNamed, now }: Demands): Fault | false {
  const limit =
    maxAge ?? (life === undefined || isEarlier || (isNamed && life.hasEnded) ? undefined : AGE_MINUTES_MAX);
  const ageMs = now - (life?.completeAt ?? at);
  if (limit === undefined || ageMs <= limit * 60_000) return false;
  return {
    word: "stale",
    message: `the backup can be restored, but it is ${Math.floor(ageMs / 60_000)} minutes old. If the book runs, its backup fails: see quorumbook status`,
    code: exitCodes.incomplete,
  };
}
