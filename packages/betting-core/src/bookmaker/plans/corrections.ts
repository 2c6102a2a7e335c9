// Tells a correction from a late copy of an earlier call, which would undo one.

import type { FixtureView } from "../../features/matches/views.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import type { Verdict } from "../../kernel/base/values.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { GameResult } from "../../kernel/games/game-result.ts";
import { decisionOf, sameResult } from "../../kernel/settlement/decision.ts";
import { completeFacts, factsText } from "../../markets/facts.ts";
import { Refusal } from "../refusal.ts";

import * as read from "../readers.ts";

const REASON_MAX = 500;

export interface Correction {
  readonly reason: string | undefined;
  readonly undoCorrection: number | undefined;
}

export const CORRECTION: { readonly [Field in keyof Correction]: read.Reader<Correction[Field]> } = {
  reason: (value, name) => (value === undefined ? undefined : read.text(value, name, REASON_MAX)),
  undoCorrection: (value, name) => read.optional(read.count)(value, name),
};

/** Whether the question has this result. A void and a push both return the stakes. */
export function hasVerdict(
  game: GameRecord,
  verdict: Verdict,
  result: GameResult | null = game.result,
): boolean {
  const decision = decisionOf(game, verdict);
  return !("code" in decision) && sameResult(decision, result?.type === "void" ? { type: "push" } : result);
}

/** @throws Refusal if the call would bring a replaced result back, and does not say so */
export function checkVerdict(game: GameRecord, verdict: Verdict, given: Correction): void {
  const replaced = game.rulings.flatMap(({ before }) =>
    before && before.type !== "withdrawn" ? [before] : [],
  );
  if (given.reason !== undefined && replaced.some((result) => hasVerdict(game, verdict, result)))
    checkUndo(given, replaced.length);
}

/**
 * @returns no reason for the present result, so that the command corrects none that overtakes it
 * @throws Refusal like `checkVerdict`
 */
export function reasonForFacts(
  { facts: present, replacedFacts = [] }: FixtureView,
  told: Facts,
  given: Correction,
): string | undefined {
  const isTold = (facts: Facts): boolean =>
    factsText(completeFacts(told, facts.halfTime)) === factsText(facts);
  if (present && isTold(present)) return undefined;
  if (given.reason !== undefined && replacedFacts.some(({ facts }) => isTold(facts)))
    checkUndo(given, replacedFacts.length);
  return given.reason;
}

/** With a mere flag, a late copy of the call that went back could undo the next correction. */
function checkUndo({ undoCorrection }: Correction, corrections: number): void {
  if (undoCorrection === corrections) return;
  throw new Refusal(
    { code: "already_settled" },
    `A correction has replaced this result, so nothing was done. To go back to it, add undoCorrection: ${corrections}.`,
  );
}
