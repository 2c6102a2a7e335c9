// What a command is about, and whether a freeze refuses it.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import { writeCommand } from "../../kernel/apply/command-codec.ts";
import type { Subject } from "../../kernel/apply/declaration.ts";
import { subjectOfRow } from "../../kernel/apply/failed-work.ts";
import { type FrozenSubject, nameOf } from "../../kernel/apply/freezes-table.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { isPayoutFrozen } from "../freezes/frozen-money.ts";
import { customerFailsOften, isWayToRelease, REST_MS, typeFailsOften } from "../freezes/failing-often.ts";
import type { Freeze } from "../freezes/freeze.ts";
import { isProtection } from "./protections.ts";

const SET_ASIDE: Rejection = { code: "set_aside" };
const FROZEN: Rejection = { code: "frozen" };
/** The caller must freeze the command's subject without running its rule. This is never the answer to a bet. */
export const UNTRIED: Rejection = { code: "set_aside" };
/** Of one kind, from one user, on one subject. */
const KEPT_PROTECTIONS_MAX = 4;

/** What the command would freeze if its own rule failed. If it names nothing known, that is its customer or the book. */
export function frozenSubjectsOf(state: BookState, command: Command): readonly FrozenSubject[] {
  const declared = declaredSubjects(state, command);
  if (declared.length > 0) return declared;
  return isCustomers(state, command) ? [{ kind: "account", userId: command.actor }] : [{ kind: "book" }];
}

function declaredSubjects(state: BookState, command: Command): readonly FrozenSubject[] {
  if (command.type === "placeBet") return [subjectOfRow(state, "game", command.gameId)];
  const declaration = state.commands.declarationOf(command.type);
  if (declaration.ifArchived !== undefined)
    return declaration.subjects(command).flatMap((subject) => matchOf(state, subject));
  const { subjects } = declaration;
  if (subjects === "actor") return [{ kind: "account", userId: command.actor }];
  return subjects === "book" ? [{ kind: "book" }] : subjects(command, state);
}

function isCustomers({ commands }: BookState, { type }: Command): boolean {
  return type === "placeBet" || commands.declarationOf(type).actor === "customer";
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
  const { freezes, at } = state;
  const { type, actor } = command;
  if (type === "releaseFreeze") return undefined;
  const subjects = frozenSubjectsOf(state, command);
  const names = new Set(subjects.map(nameOf));
  const failed = freezes.all.filter(
    (each) =>
      each.isOwnFailure && each.command === type && each.actor === actor && names.has(nameOf(each.subject)),
  );
  // A release may need these, so they are tried again after a while. An upgrade may have mended them.
  if (isWayToRelease(type)) return failed.some((each) => at - each.at < REST_MS) ? SET_ASIDE : undefined;
  if (isProtection(command))
    return failed.length > 0 || typeFailsOften(freezes, type, at)
      ? keptOrRefused(state, command, failed)
      : undefined;
  if (failed.length > 0) return SET_ASIDE;
  // It touches no account, and a frozen customer must still learn what became of their request.
  if (type === "giveUpRequest") return typeFailsOften(freezes, type, at) ? FROZEN : undefined;
  const isCustomer = isCustomers(state, command);
  const isOnFrozen =
    subjects.some((subject) => subject.kind !== "book" && freezes.has(subject)) ||
    (isCustomer && freezes.has({ kind: "account", userId: actor }));
  if (isOnFrozen || isStopped(state, command)) return FROZEN;
  if (isCustomer && customerFailsOften(freezes, actor, at)) return FROZEN;
  if (!typeFailsOften(freezes, type, at)) return undefined;
  // A match that has missed a goal or a price must not stay open.
  const isNews = !isCustomer && subjects.every(({ kind }) => kind === "match" || kind === "market");
  return isNews && !freezes.isFull ? UNTRIED : FROZEN;
}

/**
 * A protection whose rule keeps failing is kept for the release, so a self-exclusion is not lost behind a limit that has
 * failed. Where it cannot be kept, its subject has stopped betting already.
 */
function keptOrRefused(
  { freezes, commands }: BookState,
  command: Command,
  failed: readonly Freeze[],
): Rejection {
  const textOf = ({ key: _key, ...request }: Command): string => writeCommand(commands, request).join();
  const text = textOf(command);
  if (failed.some(({ protection }) => protection !== undefined && textOf(protection) === text))
    return SET_ASIDE;
  const kept = new Set(failed.map(({ index }) => index)).size;
  return freezes.isFull || kept >= KEPT_PROTECTIONS_MAX ? FROZEN : UNTRIED;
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
