// What a command is about, and whether a freeze refuses it.

import type { Rejection } from "../base/rejections.ts";
import { SYSTEM, type UserId } from "../base/units.ts";
import type { Command } from "../commands.ts";
import { subjectOfRow } from "../features/freezes/failed-work.ts";
import { type Freeze, type FrozenSubject, nameOf } from "../features/freezes/freezes-table.ts";
import { isPayoutFrozen } from "../features/freezes/frozen-money.ts";
import type { Subject } from "../state/archive/archive.ts";
import type { BookState } from "../state/book-state.ts";
import { declarationOf } from "./declared.ts";
import { subjectsOf } from "./needs-archive.ts";
import { isProtection } from "./protections.ts";

const SET_ASIDE: Rejection = { code: "set_aside" };
const FROZEN: Rejection = { code: "frozen" };
const HOUR_MS = 3_600_000;
const FAILURES_OF_A_USER_MAX = 2;
const FAILURES_OF_A_TYPE_MAX = 6;

/** What the command would freeze if its own rule failed. A command about nothing in particular is about the book. */
export function frozenSubjectsOf(state: BookState, command: Command): FrozenSubject[] {
  const named = namedSubjects(state, command);
  return named.length > 0 ? named : [{ kind: "book" }];
}

function namedSubjects(state: BookState, command: Command): FrozenSubject[] {
  if (command.type === "expire") return [{ kind: "task", task: "tick" }];
  if (command.type === "releaseFreeze")
    return state.freezes.all.flatMap(({ index, subject }) => (index === command.index ? [subject] : []));
  if (command.type === "reportFeed") return [{ kind: "feed", id: state.feeds.find(command.name) }];
  if ("multipleId" in command) return [{ kind: "multiple", id: command.multipleId }];
  if ("paymentId" in command) return [{ kind: "payment", id: command.paymentId }];
  if ("otherId" in command && "userId" in command) return accounts(command.userId, command.otherId);
  if ("userIds" in command) return accounts(...command.userIds);
  if ("userId" in command) return accounts(command.userId);
  // A multiple that nobody has accepted must not freeze the twenty matches of its legs.
  if (command.type === "placeMultiple") return accounts(command.actor);
  const matches = subjectsOf(command).flatMap((subject) => matchOf(state, subject));
  return matches.length === 0 && isCustomers(command) ? accounts(command.actor) : matches;
}

function isCustomers({ type }: Command): boolean {
  return type === "placeBet" || declarationOf(type).actor === "customer";
}

function accounts(...userIds: UserId[]): FrozenSubject[] {
  return userIds.map((userId) => ({ kind: "account", userId }));
}

function matchOf(state: BookState, subject: Subject): FrozenSubject[] {
  const { bets, fixtures, archive } = state;
  if ("fixtureId" in subject) return [{ kind: "match", id: subject.fixtureId }];
  if ("gameId" in subject) return [subjectOfRow(state, "game", subject.gameId)];
  if ("ref" in subject) {
    const id = fixtures.find(subject.ref)?.id;
    return [id === undefined ? { kind: "import", ref: subject.ref } : { kind: "match", id }];
  }
  const { betId } = subject;
  const isHeld = betId >= 1 && betId <= bets.count && !archive.isArchived(betId);
  return isHeld ? [subjectOfRow(state, "game", bets.game.get(betId))] : [];
}

/** Refuses the repeat of a request that was set aside. This comes first, because even finding its key may have failed. */
export function repeatOfSetAside({ freezes }: BookState, { actor, key }: Command): Rejection | undefined {
  const isRepeat = key !== undefined && freezes.all.some((each) => each.key === key && each.actor === actor);
  return isRepeat ? SET_ASIDE : undefined;
}

/** The refusal of a new request by a freeze. It is not remembered, so the request can be repeated after the release. */
export function frozenRefusal(state: BookState, command: Command): Rejection | undefined {
  const { freezes } = state;
  const { type, actor } = command;
  if (type === "releaseFreeze") return undefined;
  const subjects = frozenSubjectsOf(state, command);
  const names = new Set(subjects.map(nameOf));
  const hasFailed = freezes.all.some(
    (each) =>
      each.isOwnFailure && each.command === type && each.actor === actor && names.has(nameOf(each.subject)),
  );
  if (hasFailed) return SET_ASIDE;
  if (isProtection(command)) return undefined;
  const isOnFrozen =
    subjects.some((subject) => subject.kind !== "book" && freezes.has(subject)) ||
    (isCustomers(command) && freezes.has({ kind: "account", userId: actor }));
  return isOnFrozen || isStopped(state, command) || failsOften(state, command) ? FROZEN : undefined;
}

/**
 * Each failure costs every node a rebuild, and freezes something. Requests may be in the log before the first of them has
 * failed, so only the book can keep one user, or a crowd that has found a bug, from causing more.
 */
function failsOften({ freezes, at }: BookState, { type, actor }: Command): boolean {
  if (type === "expire" || type === "stopPayouts") return false;
  const recent = freezes.all.filter((each) => each.command !== "stopPayouts" && at - each.at < HOUR_MS);
  const count = (some: readonly Freeze[]): number => new Set(some.map(({ index }) => index)).size;
  return (
    (actor !== SYSTEM && count(recent.filter((each) => each.actor === actor)) >= FAILURES_OF_A_USER_MAX) ||
    count(recent.filter((each) => each.command === type)) >= FAILURES_OF_A_TYPE_MAX
  );
}

const BETTING: ReadonlySet<Command["type"]> = new Set([
  "placeBet",
  "placeMultiple",
  "cashOut",
  "requestCashOut",
  "cashOutMultiple",
]);

function isStopped(state: BookState, command: Command): boolean {
  const { stopsBets, stopsPayouts } = state.freezes;
  if (BETTING.has(command.type)) return stopsBets;
  // A claim with a reference says that the provider has the withdrawal already, which no freeze can change.
  if (command.type === "claimPayment")
    return command.providerReference === undefined && isPayoutFrozen(state, command.paymentId);
  if (command.type === "requestPayment" || command.type === "enterPayment")
    return stopsPayouts && command.kind === "withdrawal";
  return stopsPayouts && command.type === "withdraw";
}
