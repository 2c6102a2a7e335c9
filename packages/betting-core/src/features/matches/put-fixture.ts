// Creates a fixture, or moves it and opens its new markets.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Outcome } from "../../all-features/outcomes.ts";
import {
  added,
  fieldsOf,
  flag,
  label,
  listOf,
  money,
  needsOf,
  number,
  oneOf,
  optional,
  time,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid, rejected } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { GameId, MinorUnits, UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope, Pricing } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { underfunded } from "../../kernel/games/create-game.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { pricingLayout } from "../../kernel/pricing/pricing-layout.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { sportLayout } from "../../markets/sport-layout.ts";
import type { Sport } from "../../markets/sport.ts";
import { type Stage, STAGES } from "../../markets/stage.ts";
import type { Tie } from "../../markets/tie.ts";
import type { ModelRequest } from "../../match-model/fixture-model.ts";
import type { FixtureRecord, SourceId } from "../fixtures/fixtures-table.ts";
import { enterNames, type TeamHint } from "../teams/enter-names.ts";
import { applyPlan } from "./apply-plan.ts";
import { suspendIfSilent } from "./change-fixture.ts";
import { confirmImport, markImport } from "./feed-marks.ts";
import { kindFields, kindsLayout, modelLayout } from "./fixture-layouts.ts";
import { type FixturePlan, FixturePlanner } from "./fixture-planner.ts";
import { tieText } from "./fixture-tie.ts";
import { markGuess } from "./guess-marks.ts";
import { highestLimit } from "./highest-limit.ts";
import { type ListedImport, markListedStart } from "./last-listed.ts";
import { factsLayout } from "./record-facts.ts";
import { nameFacts } from "./rename-fixture.ts";
import { modelFacts } from "./set-model.ts";
import { markSource } from "./source-marks.ts";
import { followDisputes } from "../stopping/disputed-starts.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";
import { type BasedOn, basedOn } from "../edits/based-on.ts";

const RESULTS = ["same", "changed", "created"] as const;

/** A market to open. Without `odds` or `prior` in its `pricing`, the fixture's model prices it. */
export interface MarketRequest extends MarketKind {
  readonly pricing: Partial<Pricing>;
}

/** Creates a fixture, or moves it and opens its new markets. */
export interface PutFixture extends Envelope, BasedOn, Part, FromFeed {
  readonly type: "putFixture";
  /** The sender's own id: the same `ref` is the same fixture. */
  readonly ref: string;
  readonly competition: string;
  /** In a match the home side is first. */
  readonly participants: readonly string[];
  readonly name?: string;
  readonly startsAt: UnixMillis;
  /** Whether markets stay open after the start. */
  readonly inPlay?: boolean;
  /** How long bets wait after the start, 0 … 30_000. */
  readonly delayMs?: number;
  readonly markets: readonly MarketRequest[];
  /** Default: football for two participants, else other. */
  readonly sport?: Sport;
  /** The card number of each participant. Default: 1, 2, 3, … */
  readonly numbers?: readonly number[];
  /** Up to two colours for each participant, such as `#ef0107`. */
  readonly colours?: readonly (readonly string[])[];
  /** When markets in play close. Default: four hours after the start of a match, and never in a race. */
  readonly closesAt?: UnixMillis;
  readonly model?: ModelRequest;
  /** The markets to open if the fixture has a model and no others; see `standardMarkets`. */
  readonly standardMarkets?: readonly MarketKind[];
  /** Whether known markets take the odds of `markets`, and a known model is replaced. */
  readonly updatePrices?: boolean;
  /** A feed's import undoes no change of a person. It is ignored if an earlier one had a later `updatedAt`. */
  readonly feed?: { readonly name: string; readonly updatedAt?: UnixMillis };
  /** Refuses to change a known fixture that has a higher limit than this. */
  readonly ifLimitAtMost?: MinorUnits;
  /** Refuses to change the card numbers or the tie of a known fixture. */
  readonly keepNumbers?: boolean;
  /** Default: the years in the competition's name, or else July to June. */
  readonly season?: string;
  readonly round?: string;
  /** Default: `series` with a `tie`, and otherwise `league`. */
  readonly stage?: Stage;
  /** The group whose table the match counts for, such as `A`. */
  readonly group?: string;
  /** Neither side is at home. */
  readonly neutral?: boolean;
  readonly source?: SourceId;
  /** One for each side of a match. */
  readonly teams?: readonly TeamHint[];
  /** If `competition` is new to the book, it becomes an alias of this one. */
  readonly competitionId?: number;
  /** Makes the fixture a leg of a tie, or a game of a series. */
  readonly tie?: Tie;
  /** Betting on a provisional start closes 48 hours early. Default: false, but an unchanged start stays as it is. */
  readonly provisional?: boolean;
  /** Its prices are guessed from results, and replace an earlier guess until the match begins. It knew nothing of these sides. */
  readonly guess?: { readonly unknownSides: readonly number[] };
  /** The start is that of a file. If the file has said the same before, the fixture keeps its own. */
  readonly listed?: ListedImport;
  /** Whether the import has replaced the source's rounds of this tournament. */
  readonly regrouped?: boolean;
}

export interface FixturePut {
  readonly result: "created" | "changed" | "same";
  readonly fixtureId: number;
  /** All markets of the fixture. The last `opened` of them are new. */
  readonly gameIds: readonly GameId[];
  readonly opened: number;
}

const market = fieldsOf<MarketRequest>({
  ...kindFields,
  pricing: pricingLayout,
});

export const putFixture: Declaration<PutFixture, FixturePut> = {
  type: "putFixture",
  since: 2,
  actor: "any",
  body: fieldsOf({
    ref: word,
    competition: label,
    participants: listOf(label),
    name: optional(label),
    startsAt: time,
    inPlay: optional(flag),
    delayMs: optional(number),
    markets: listOf(market),
    sport: added(3, sportLayout),
    numbers: added(3, listOf(number)),
    colours: added(3, listOf(listOf(word))),
    closesAt: added(3, time),
    model: added(3, modelLayout),
    standardMarkets: added(3, kindsLayout),
    updatePrices: added(3, flag),
    byKey: added(3, flag),
    feed: added(3, fieldsOf({ name: word, updatedAt: optional(time) })),
    ifLimitAtMost: added(3, money),
    keepNumbers: added(3, flag),
    season: added(SINCE.teams, label),
    round: added(SINCE.teams, label),
    source: added(SINCE.teams, fieldsOf<SourceId>({ name: word, id: word })),
    teams: added(
      SINCE.teams,
      listOf(fieldsOf<TeamHint>({ id: optional(number), shortName: optional(label) })),
    ),
    competitionId: added(SINCE.teams, number),
    tie: added(4, fieldsOf<Tie>({ ref: word, leg: optional(number), bestOf: optional(number) })),
    provisional: added(SINCE.confirmedStarts, flag),
    stage: added(
      SINCE.stages,
      oneOf(STAGES, {
        league: SINCE.stages,
        knockOut: SINCE.stages,
        series: SINCE.stages,
        cup: SINCE.stages,
      }),
    ),
    group: added(SINCE.stages, label),
    neutral: added(SINCE.stages, flag),
    guess: added(SINCE.ratings, fieldsOf({ unknownSides: listOf(number) })),
    listed: added(
      SINCE.lastListed,
      fieldsOf<ListedImport>({
        source: word,
        overrule: optional(flag),
        keep: optional(flag),
        facts: optional(factsLayout),
        disputed: added(SINCE.stops, flag),
      }),
    ),
    regrouped: added(SINCE.lastListed, flag),
    partOf,
    basedOn,
  }),
  keyLifetime: "day",
  isLeaf: (_command, { result }) => result !== "same",
  audited: true,
  houseCause: "margin",
  ifArchived: "own",
  subjects: ({ ref }) => [{ ref }],

  decide(state, command) {
    const plan = new FixturePlanner(state, state.at).plan(command);
    if ("code" in plan) return plan;
    const { actor } = command;
    const { fixture } = plan;
    const old = state.fixtures.get(fixture.id);
    if (plan.result !== "same") {
      const unmet = old && unmetCondition(state, old, fixture, command);
      if (unmet !== undefined) return unmet;
      const before = auditOf(state, old, fixture);
      applyPlan(state, plan, actor);
      state.note("putFixture", { actor, fixtureId: fixture.id, before, after: auditOf(state, fixture, old) });
    }
    markImport(state, fixture.id, command);
    markListedStart(state, old, command);
    followDisputes(state, old, command);
    confirmImport(state, old, command);
    markGuess(state, plan, command);
    markSource(state, fixture.id, command);
    const round = state.fixtures.get(fixture.id)?.round;
    // A new round has no row otherwise, so the next edit could not see that it is overtaken.
    if (command.basedOn !== undefined && round !== old?.round) {
      const { house } = state.counters;
      const [before, after] = [
        { round: old?.round ?? null, house },
        { round: round ?? null, house },
      ];
      state.note("putFixture", { actor, fixtureId: fixture.id, before, after });
    }
    enterNames(state, fixture.id, command);
    suspendIfSilent(state, fixture.id);
    return referenceOf(plan);
  },

  answer: ({ fixtures }, { ref }, { reference }) => answerOf(fixtures.find(ref) as FixtureRecord, reference),

  refusal: (state, { markets }, code) =>
    code === "house_underfunded" ? underfunded(state, markets) : undefined,
};

export function previewFixtures(
  state: BookState,
  at: number,
): (command: PutFixture) => Outcome<"putFixture"> {
  const planner = new FixturePlanner(state, at);
  return (command) => {
    const { version } = state;
    const needs = Math.max(putFixture.since, needsOf(putFixture.body, command));
    if (version < needs) return rejected({ code: "book_version", version, needs });
    const plan = planner.plan(command);
    return "code" in plan
      ? rejected(plan)
      : { status: "accepted", type: "putFixture", ...answerOf(plan.fixture, referenceOf(plan)) };
  };
}

function unmetCondition(
  state: BookState,
  old: FixtureRecord,
  next: FixtureRecord,
  { ifLimitAtMost, keepNumbers }: PutFixture,
): Rejection | undefined {
  if (ifLimitAtMost !== undefined && highestLimit(state, old.id) > ifLimitAtMost)
    return invalid("ref", "names a fixture with a limit above the default; a change needs two admins");
  if (keepNumbers === true && tieText(old.tie) !== tieText(next.tie))
    return invalid("tie", "differs from that in the book; a change needs two admins");
  const cardsOf = ({ numbers, participants }: FixtureRecord) =>
    (numbers ?? participants.map((_, at) => at + 1)).join();
  return keepNumbers === true && cardsOf(old) !== cardsOf(next)
    ? invalid("numbers", "differ from those in the book; a change needs two admins")
    : undefined;
}

/** The result, and how many markets are new and there in all, as the one number that the record of a request keeps. */
function referenceOf({ result, markets, fixture }: FixturePlan): number {
  return RESULTS.indexOf(result) | (markets.length << 8) | (fixture.gameIds.length << 16);
}

function answerOf({ id, gameIds }: FixtureRecord, reference: number): FixturePut {
  return {
    result: RESULTS[reference & 0xff] as FixturePlan["result"],
    fixtureId: id,
    gameIds: gameIds.slice(0, reference >>> 16),
    opened: (reference >>> 8) & 0xff,
  };
}

/** Names and model are there only where they differ from those of `other`. */
function auditOf(
  state: BookState,
  fixture: FixtureRecord | undefined,
  other: FixtureRecord | undefined,
): AuditFacts {
  const { house } = state.counters;
  if (fixture === undefined) return { house };
  const { ref, startsAt, inPlay, delayMs, gameIds, model, closesAt } = fixture;
  const isRenamed =
    other !== undefined && (other.name !== fixture.name || other.participants !== fixture.participants);
  return {
    ref,
    startsAt,
    inPlay: String(inPlay),
    delayMs,
    markets: gameIds.length,
    house,
    ...present("closesAt", closesAt),
    ...present("provisional", fixture.provisional?.toString()),
    ...present("tie", tieText(fixture.tie)),
    ...(isRenamed && nameFacts(fixture)),
    ...(model !== other?.model && modelFacts(model)),
  };
}
