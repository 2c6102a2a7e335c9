// Withdraws a participant from all markets of its fixture. Bets on it are void.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, flag, number, optional, publicReason, reason } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { OUTCOMES_MAX, trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { type FixtureAnswer, fixtureChanged } from "./fixture-answer.ts";
import { planRunner, type RunnerPlan, takeRunnerOut } from "./non-runners.ts";
import { deductionLayout, type WithdrawalRequest } from "./take-out-outcome.ts";

/** Takes a non-runner out of all markets. A market that is left with too few outcomes is voided. */
export interface WithdrawRunner extends Envelope, WithdrawalRequest {
  readonly type: "withdrawRunner";
  readonly fixtureId: number;
  /** Its position among the participants, from 1. */
  readonly participant: number;
}

export const withdrawRunner: Declaration<WithdrawRunner, FixtureAnswer> = {
  type: "withdrawRunner",
  since: 3,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    participant: number,
    reason,
    deduction: optional(deductionLayout),
    force: optional(flag),
    publicReason,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "margin",
  ifArchived: "refused",
  subjects: ({ fixtureId }) => [{ fixtureId }],

  decide(state, command) {
    const plan = planWithdrawRunner(state, command);
    if ("code" in plan) return plan;
    if (plan.excess > 0 && command.force !== true)
      return { code: "margin_exceeded", excess: trusted(plan.excess) };
    return takeRunnerOut(state, state.fixtures.get(command.fixtureId) as FixtureRecord, plan, command)
      ? 1
      : 0;
  },

  answer: fixtureChanged,

  refusal(state, command, code) {
    if (code !== "margin_exceeded") return undefined;
    const plan = planWithdrawRunner(state, command);
    return { code, excess: trusted("code" in plan ? 0 : plan.excess) };
  },
};

export function planWithdrawRunner(state: BookState, command: WithdrawRunner): RunnerPlan | Rejection {
  const { fixtureId, participant, deduction } = command;
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
  if (fixture.participants.length > OUTCOMES_MAX)
    return invalid(
      "participant",
      `cannot be withdrawn from a question with more than ${OUTCOMES_MAX} answers`,
    );
  const { length } = fixture.participants;
  if (participant < 1 || participant > length)
    return invalid("participant", `must be a position from 1 to ${length}`);
  return planRunner(state, fixture, participant - 1, deduction);
}
