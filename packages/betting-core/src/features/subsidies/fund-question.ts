// A customer opens a question with moving odds, and pays its margin. They take the house's place on it.

import type { Declaration } from "../../all-features/declared.ts";
import { accountOf } from "../../kernel/accounts/open-account.ts";
import { spendableOf, tooLittleToStake } from "../../kernel/accounts/spendable.ts";
import { someAmount } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, LABEL_MAX, listOf, number, optional, text, time } from "../../kernel/base/bytes/layout.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { firstAnswer } from "../../kernel/base/first-answer.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { type GameId, type MinorUnits, OUTCOMES_MAX, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type CreateGame, openGame, planGame } from "../../kernel/games/create-game.ts";
import { POOL_MAX } from "../../kernel/pricing/parameters.ts";
import { movingPricing } from "../../markets/moving-pricing.ts";

/** The subsidy leaves the actor's balance, and is an open stake until the question is settled or called off. */
export interface FundQuestion
  extends Pick<CreateGame, "actor" | "key" | "question" | "outcomes" | "closesAt"> {
  readonly type: "fundQuestion";
  /** It sets the depth, and is the most that the actor can lose. */
  readonly subsidy: MinorUnits;
  /** The opening chances, in basis points. By default all are alike. */
  readonly prior?: readonly number[];
}

export const fundQuestion: Declaration<FundQuestion, { readonly gameId: GameId }> = {
  type: "fundQuestion",
  since: SINCE.predictionMarkets,
  actor: "customer",
  body: fieldsOf({
    question: text(LABEL_MAX, 1),
    outcomes: listOf(text(LABEL_MAX, 1), OUTCOMES_MAX),
    closesAt: optional(time),
    subsidy: someAmount,
    prior: optional(listOf(number, OUTCOMES_MAX)),
  }),
  keyLifetime: "permanent",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  subjects: "actor",

  decide(state, { type, subsidy, prior, ...asked }) {
    const { hooks, counters, at } = state;
    const { actor, outcomes } = asked;
    if (subsidy * outcomes.length > POOL_MAX)
      return invalid(
        "subsidy",
        `must be at most ${Math.floor(POOL_MAX / outcomes.length)} with so many outcomes`,
      );
    const pricing = { ...movingPricing(subsidy), commissionBp: 0, tick: 1, ...present("prior", prior) };
    const planned = planGame(state, {
      ...asked,
      type: "createGame",
      category: "real",
      pricing,
      isQuestion: true,
    });
    if ("path" in planned) return invalid(planned.path, planned.message);
    if (state.isFull) return invalid("subsidy", "cannot be taken, because the book is full");
    const known = state.accounts.find(actor);
    const refusal =
      firstAnswer(hooks.refuseBettor, (hook) => hook(state, known, at, false)) ??
      firstAnswer(hooks.refuseStake, (hook) => hook(state, known, subsidy, at));
    if (refusal !== undefined) return refusal;
    if (spendableOf(state, known) < subsidy) return tooLittleToStake(state, known);

    const account = accountOf(state, actor);
    const gameId = trusted<GameId>(openGame(state, planned).text.id);
    const row = state.post(account, CAUSE.subsidy, gameId, 0 - subsidy, subsidy);
    // Every game takes its margin from the house.
    counters.house += subsidy;
    state.subsidies.put(gameId, {
      account,
      amount: subsidy,
      row,
      at,
      season: Math.max(1, state.seasons.count),
    });
    state.note(type, { actor, gameId, after: { status: "open", subsidy } });
    state.emitBalance(account, "adjustment");
    state.emitBook();
    return row;
  },

  answer: ({ ledger }, _command, { reference }) => ({ gameId: trusted(ledger.reference.get(reference)) }),
};
