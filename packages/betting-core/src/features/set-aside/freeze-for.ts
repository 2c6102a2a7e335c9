// Refuses the current entry with `set_aside`, and freezes what it worked on.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { Applied } from "../../all-features/outcomes.ts";
import { refused } from "../../kernel/apply/applied.ts";
import { readCommand, writeCommand } from "../../kernel/apply/command-codec.ts";
import { type FailedWork, REQUEST } from "../../kernel/apply/failed-work.ts";
import { type FrozenSubject, nameOf } from "../../kernel/apply/freezes-table.ts";
import { present } from "../../kernel/base/present.ts";
import { rejected } from "../../kernel/base/rejected.ts";
import { isWayToRelease } from "../freezes/failing-often.ts";
import type { Freeze } from "../freezes/freeze.ts";
import { frozenRefusal, frozenSubjectsOf, UNTRIED } from "./frozen-subjects.ts";
import { isProtection } from "./protections.ts";

/** @param isUntried the rule has not run, because it keeps failing */
export function freezeFor(state: BookState, command: Command, work: FailedWork, isUntried = false): Applied {
  const { freezes, index, at } = state;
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
      ...(isUntried && { isUntried }),
      // The row is hashed as JSON, and the codec puts the command's fields in one order.
      ...(protects &&
        place === 0 && { protection: readCommand(state.commands, writeCommand(state.commands, command)) }),
    }),
  );
  // However often an admin tries a release, the list notes it once.
  const isOutdated = (each: Freeze): boolean =>
    isWayToRelease(type) &&
    each.command === type &&
    each.actor === actor &&
    distinct.map(nameOf).includes(nameOf(each.subject));
  freezes.replace([...freezes.all.filter((each) => !isOutdated(each)), ...added]);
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

/** Refuses a command whose subject is frozen. If its rule keeps failing, this freezes the subject. */
export function holdBackFrozen(state: BookState, command: Command): Applied | undefined {
  const frozen = frozenRefusal(state, command);
  if (frozen === undefined) return undefined;
  return frozen === UNTRIED ? freezeFor(state, command, REQUEST, true) : refused(state, frozen);
}
