// Gives a fixture a model, or ends it. The leader's prices follow as commands of their own.

import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, flag, number, optional } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { ODDS_SCALE } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { underfunded } from "../../kernel/games/create-game.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { QUARTERS } from "../../markets/market-kind.ts";
import type { FixtureModel, ModelRequest } from "../../match-model/fixture-model.ts";
import { isOver } from "../fixtures/fixtures-table.ts";
import { takenOver } from "../fixtures/follow-fixture.ts";
import { confirmModel } from "../prices/confirm-prices.ts";
import { applyPlan } from "./apply-plan.ts";
import { type FixtureAnswer, fixtureChanged } from "./fixture-answer.ts";
import { kindsLayout, modelLayout } from "./fixture-layouts.ts";
import { FixturePlanner } from "./fixture-planner.ts";
import { wrongStatus } from "./set-live.ts";

/** Replaces the model of a football match. Its markets are suspended until they have the new prices. */
export interface SetModel extends Envelope, FromFeed {
  readonly type: "setModel";
  readonly fixtureId: number;
  /** Without it, the model ends, and its last prices stay. */
  readonly model?: ModelRequest;
  /** The markets to open if the fixture has none; see `standardMarkets`. */
  readonly standardMarkets?: readonly MarketKind[];
}

export const setModel: Declaration<SetModel, FixtureAnswer> = {
  type: "setModel",
  since: 3,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    model: optional(modelLayout),
    standardMarkets: optional(kindsLayout),
    byKey: optional(flag),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "margin",
  // No market needs recalling: only a finished fixture has archived ones, and it refuses a model.
  // The match is not named either, so it still takes this command while it is frozen.
  subjects: "book",

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, fixtureId } = command;
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const refusal = takenOver(fixture, command) ?? (isOver(fixture) ? wrongStatus(fixture) : undefined);
    const plan = refusal ?? new FixturePlanner(state, trialAt ?? state.at).planModel(fixture, command);
    if ("code" in plan) return plan;
    if (plan.result === "same") return 0;
    if (trialAt !== undefined) return 0;
    const before = { ...modelFacts(fixture.model), house: state.counters.house };
    applyPlan(state, plan, actor);
    if (command.byKey === true && plan.fixture.model !== fixture.model)
      confirmModel(state, fixtureId, state.at);
    const after = { ...modelFacts(plan.fixture.model), house: state.counters.house };
    state.note(type, { actor, fixtureId, before, after });
    return 1;
  },

  answer: fixtureChanged,

  refusal(state, { fixtureId, standardMarkets = [] }, code) {
    const fixture = state.fixtures.get(fixtureId);
    if (code === "wrong_status" && fixture !== undefined) return wrongStatus(fixture);
    const markets = standardMarkets.map(() => ({ pricing: {} }));
    return code === "house_underfunded" ? underfunded(state, markets) : undefined;
  },
};

/** The model in the audit log, such as `1x2 1.95 3.6 4.1, total 2.5 1.9 1.95`. */
export function modelFacts(model: FixtureModel | undefined): AuditFacts {
  if (model === undefined) return { model: null };
  const { overroundBp, inPlayOverroundBp, pauseMs } = model;
  const parts =
    "from" in model
      ? model.from.map(({ type, line, odds }) => [
          line === undefined ? type : `${type} ${line / QUARTERS}`,
          ...odds.map((each) => each / ODDS_SCALE),
        ])
      : [["expected goals", ...model.expectedGoals]];
  return {
    model: parts.map((part) => part.join(" ")).join(", "),
    overroundBp,
    inPlayOverroundBp,
    pauseMs,
    ...present("guessed", model.guessed?.toString()),
  };
}
