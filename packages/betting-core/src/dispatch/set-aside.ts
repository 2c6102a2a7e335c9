// Takes the place of `apply` for an entry that no replica could apply. It runs none of the rules, since any may have the bug.

import { invariant } from "../base/errors.ts";
import { present } from "../base/present.ts";
import { rejected } from "../base/rejected.ts";
import { SINCE } from "../base/versions.ts";
import type { Command, Entry } from "../commands.ts";
import { NumberedBet, plainBetOf } from "../features/bets/numbered-bet.ts";
import type { FailedWork } from "../features/freezes/failed-work.ts";
import { type Freeze, type FrozenSubject, nameOf } from "../features/freezes/freezes-table.ts";
import type { Applied } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import { beginEntry } from "./apply.ts";
import { decodeCommand, encodeCommand } from "./command-codec.ts";
import { frozenSubjectsOf } from "./frozen-subjects.ts";
import { isProtection } from "./protections.ts";

export function setAside(
  state: BookState,
  logged: Command | NumberedBet,
  entry: Entry,
  work: FailedWork,
): Applied {
  invariant(
    Math.max(state.version, entry.version ?? 1) >= SINCE.settingAside,
    `a book of version ${state.version} cannot set an entry aside`,
  );
  beginEntry(state, entry.index, entry.at, entry.version ?? 1);
  const { freezes, index, at } = state;
  const command = logged instanceof NumberedBet ? plainBetOf(state, logged) : logged;
  const { type, actor, key } = command;
  const isOwnFailure = work.kind === "request";
  const protects = isProtection(command);
  const own = isOwnFailure || protects ? frozenSubjectsOf(state, command) : [];
  const subjects = [
    ...(protects ? own.flatMap((subject) => withLinkedAccounts(state, subject)) : own),
    ...(isOwnFailure ? [] : [inOrder(work)]),
  ];
  const distinct = [...new Map(subjects.map((subject) => [nameOf(subject), subject])).values()];
  const added = distinct.map(
    (subject, place): Freeze => ({
      index,
      at,
      subject,
      command: type,
      actor,
      ...present("key", key),
      ...(isOwnFailure && { isOwnFailure }),
      // The row is hashed as JSON, and the codec puts the command's fields in one order.
      ...(protects && place === 0 && { protection: decodeCommand(encodeCommand(command)) }),
    }),
  );
  freezes.replace([...freezes.all, ...added]);
  state.note("setAside", { actor, after: { command: type, frozen: distinct.map(nameOf).join(", ") } });
  return { outcome: rejected({ code: "set_aside" }), replayed: false, commandIndex: index, events: [] };
}

/** A break holds for all accounts of a person. */
function withLinkedAccounts({ accounts, persons }: BookState, subject: FrozenSubject): FrozenSubject[] {
  const account = subject.kind === "account" ? accounts.find(subject.userId) : 0;
  if (account === 0) return [subject];
  return persons.accountsOf(account).map((each) => ({ kind: "account", userId: accounts.nameOf(each) }));
}

/** The subject has travelled through the log, and its fields may have changed their order on the way. */
function inOrder({ kind, ...rest }: FrozenSubject): FrozenSubject {
  return { kind, ...rest } as FrozenSubject;
}
