// What facts would do to the markets of a fixture. It changes nothing, so the command and its preview share it.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Facts, Score } from "../../kernel/base/refusal-details.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Steps } from "../../kernel/base/steps.ts";
import { TAG } from "../../kernel/base/tags.ts";
import { type GameId, type OutcomeKey, outcomeKey, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { takenBackBy } from "../../kernel/bets/corrections.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { type Decision, type GameResult, resultNumber } from "../../kernel/games/game-result.ts";
import { decisionFor, gradesUnder, sameResult } from "../../kernel/settlement/decision.ts";
import { hashBets, settlementOf } from "../../kernel/settlement/game-settlement.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import {
  completeFacts,
  factsFault,
  factsStep,
  factsText,
  hasResult,
  keepsAllOf,
  type ReportedFacts,
} from "../../markets/facts.ts";
import { sportOf } from "../../markets/sport.ts";
import { namesQualifier } from "../../markets/tie.ts";
import { halfTimeOf, hasBegun } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { takenOver } from "../fixtures/follow-fixture.ts";
import { followsTie } from "../fixtures/tie-markets.ts";
import { FactsChange } from "./facts-change.ts";
import { gradesOf, isDecidedBy, lackOf, marketsGradedBy, resultOfTie } from "./market-grades.ts";
import type { MarketRecord } from "./markets-of.ts";
import { nonRunnersOf } from "./non-runners.ts";
import type { RecordFacts } from "./record-facts.ts";
import { wrongStatus } from "./set-live.ts";
import type { FactsPreviewView, GradingView, MarketGradingView } from "./views.ts";

export interface MarketGrading {
  readonly game: MarketRecord;
  /** The market's new result; absent where nothing changes. */
  readonly decision?: Decision;
  readonly view: MarketGradingView;
}

/** Facts that the book would take. */
interface CheckedFacts {
  readonly fixture: FixtureRecord;
  /** The facts as they will be stored. */
  readonly facts: Facts;
  readonly isRepeat: boolean;
  readonly isCorrection: boolean;
}

export interface FactsPlan extends CheckedFacts {
  readonly markets: readonly MarketGrading[];
}

type Asked = Pick<RecordFacts, "fixtureId" | "facts" | "reason" | "byKey">;

export function planFacts(state: BookState, asked: Asked, at: number): FactsPlan | Rejection {
  const checked = checkFacts(state, asked, at);
  if ("code" in checked) return checked;
  const { fixture, facts, isRepeat } = checked;
  const changed = amended(fixture, { facts });
  const markets = marketsGradedBy(state, fixture).map((game) =>
    isRepeat ? unchanged(state, game, fixture) : graded(state, game, changed),
  );
  return { ...checked, markets };
}

/** Tests facts without reading any bet. */
export function checkFacts(state: BookState, asked: Asked, at: number): CheckedFacts | Rejection {
  const { fixtureId, reason = "" } = asked;
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
  const refusal = takenOver(fixture, asked);
  if (refusal !== undefined) return refusal;
  if (asked.byKey === true && asked.facts.confirmed === true)
    return invalid("facts.confirmed", "Only a person can confirm a score, and not a program's key.");
  const before = fixture.facts ?? undefined;
  const facts = factsFor(state, fixture, asked.facts);
  const games = marketsGradedBy(state, fixture).filter(followsFacts);
  const mayWait = asked.facts.partial === true && hasResult(facts);
  const own = games.filter((game) => game.trading.fixture === fixtureId && !followsTie(fixture, game));
  const sport = sportOf(fixture);
  const wrong = factsFault(asked.facts, {
    participants: fixture.participants.length,
    sport,
    markets: mayWait ? [] : own.map(({ trading }) => trading.kind),
    halfTime: knownHalfTime(state, fixture, asked.facts),
    namesQualifier: namesQualifier(fixture.tie, sport),
  });
  if (wrong !== undefined) return invalid(wrong.path, wrong.message);
  if (changesNothing(state, fixture, asked.facts))
    return { fixture, facts, isRepeat: true, isCorrection: false };
  const step = factsStep(facts, before);
  const isEarly =
    !hasBegun(fixture, at, state.version) && (facts.state === "halfTime" || facts.state === "final");
  const isTooLate = facts.state === "postponed" && fixture.live !== undefined;
  if (step === "impossible" || isEarly || isTooLate) return wrongStatus(fixture);
  const change = new FactsChange(state, fixture, facts, games);
  const isCorrection = step === "correction" && !change.onlyCompletes();
  if (isCorrection && reason === "") return { code: "already_settled", ...present("facts", before) };
  const outcome = withdrawnIn(state, fixture, facts);
  if (outcome !== undefined) return { code: "outcome_withdrawn", outcome };
  const unfit = change.fault(mayWait);
  return unfit === undefined
    ? { fixture, facts, isRepeat: false, isCorrection }
    : invalid(unfit.path, unfit.message);
}

/** Whether the facts are a repeat, or the postponement of another start than the present one. */
export function changesNothing(state: BookState, fixture: FixtureRecord, asked: ReportedFacts): boolean {
  if (asked.state === "postponed" && (asked.startsAt ?? fixture.startsAt) !== fixture.startsAt) return true;
  return factsStep(factsFor(state, fixture, asked), fixture.facts ?? undefined) === "same";
}

/** A source that repeats the result does not take back what a person has added to it. */
function factsFor(state: BookState, fixture: FixtureRecord, asked: Facts): Facts {
  const [known, halfTime] = [fixture.facts, knownHalfTime(state, fixture, asked)];
  const facts = completeFacts(asked, halfTime);
  if (known === null || (known.confirmed ?? known.shortened) === undefined || facts.state !== "final")
    return facts;
  const isSame = keepsAllOf(facts, known);
  const { confirmed = isSame && known.confirmed === true, shortened = known.shortened === true } = asked;
  return completeFacts({ ...facts, confirmed, shortened }, halfTime);
}

/** In a book of version 2, only `final` keeps the half-time score. */
function knownHalfTime({ version }: BookState, fixture: FixtureRecord, asked: Facts): Score | undefined {
  return version >= SINCE.halfTimeIsKept || asked.state === "final" ? halfTimeOf(fixture) : undefined;
}

export function* previewFacts(
  state: BookState,
  fixtureId: number,
  facts: ReportedFacts,
  at: number,
): Steps<FactsPreviewView | Rejection> {
  const plan = planFacts(state, { fixtureId, facts, reason: "a preview needs none" }, at);
  return "code" in plan
    ? plan
    : {
        ...gradingView(plan.markets),
        ...voidUntilRaised(state, plan),
        previewHash: factsHash(state, plan.fixture, facts, plan.markets),
        ...(yield* takenBackBy(state, plan.markets)),
      };
}

function voidUntilRaised(
  state: BookState,
  { fixture, facts, markets }: FactsPlan,
): Pick<FactsPreviewView, "voidUntilRaised"> {
  if (state.version !== SINCE.evenVoids || facts.state !== "abandoned") return {};
  const decided = markets
    .filter(({ decision, view }) => decision !== undefined && view.grades?.every((grade) => grade === "void"))
    .filter(
      ({ game }) =>
        game.trading.fixture === fixture.id && !followsTie(fixture, game) && isDecidedBy(facts, game),
    );
  return decided.length === 0 ? {} : { voidUntilRaised: decided.map(({ view }) => view.gameId) };
}

export function gradingView(markets: readonly MarketGrading[]): GradingView {
  const changing = markets.filter(({ decision }) => decision !== undefined);
  return {
    markets: markets.map(({ view }) => view),
    paid: trusted(changing.reduce((sum, { view }) => sum + view.paid, 0)),
    bookResult: trusted(changing.reduce((sum, { view }) => sum + view.bookResult, 0)),
  };
}

/** Returns the markets that get a new result, each with its grades. */
export function resultsIn(markets: readonly MarketGradingView[]): Map<number, readonly Grade[]> {
  const changing = markets.filter(({ change }) => change === "settled" || change === "resettled");
  return new Map(changing.map(({ gameId, grades = [] }) => [gameId, grades]));
}

/** Returns the hash without multiples, if `previewHash` holds now and covers some. See `RecordFacts.singlesHash`. */
export function singlesHashOf(
  state: BookState,
  asked: Pick<RecordFacts, "fixtureId" | "facts" | "previewHash">,
  at: number,
): string | undefined {
  if (state.version >= SINCE.termsInPreviews) return undefined;
  const plan = planFacts(state, { ...asked, reason: "a preview needs none" }, at);
  if ("code" in plan || factsHash(state, plan.fixture, asked.facts, plan.markets) !== asked.previewHash)
    return undefined;
  const hash = factsHash(state, plan.fixture, asked.facts, []);
  return hash === asked.previewHash ? undefined : hash;
}

/**
 * Sixteen hexadecimal digits over the facts, and over the bets and results of all markets.
 *
 * @param markets the hash also covers what their new results do to multiples
 */
export function factsHash(
  state: BookState,
  fixture: FixtureRecord,
  facts: Facts,
  markets: readonly MarketGrading[],
): string {
  const text = factsText(factsFor(state, fixture, facts));
  const hasher = state.hasher.start(TAG.preview).word(fixture.id).text(text);
  if (fixture.halfTimeIndex !== undefined) hasher.integer(fixture.halfTimeIndex);
  if (fixture.tie !== undefined) {
    const changed = amended(fixture, { facts: factsFor(state, fixture, facts) });
    const result = resultOfTie(state, changed, changed);
    // Stored logs have these hashes, so the hashed word must never change.
    hasher.text(result === "winnerUnknown" ? "winner" : String(result));
  }
  for (const game of marketsGradedBy(state, fixture))
    hashBets(hasher, game).integer(resultNumber(game.result));
  const results = resultsIn(markets.map(({ view }) => view));
  for (const hook of state.hooks.hashPreview) hook(state, hasher, results);
  return hasher.finish().hex();
}

/** The first participant in the facts that was withdrawn. */
export function withdrawnIn(
  state: BookState,
  fixture: FixtureRecord,
  { order = [], winner }: Facts,
): OutcomeKey | undefined {
  const nonRunners = nonRunnersOf(state, fixture);
  const gone = [...order.flat(), winner ?? 0].find((number) => nonRunners.has(number - 1));
  return gone === undefined ? undefined : outcomeKey(gone - 1);
}

export function unchanged(state: BookState, game: MarketRecord, fixture: FixtureRecord): MarketGrading {
  const lack = game.result === null && lackOf(gradesOf(state, game, fixture));
  return { game, view: { ...viewOf(state, game, "same", game.result), ...lack } };
}

/** Facts leave alone what was decided by hand. */
function followsFacts({ result, trading }: MarketRecord): boolean {
  return result === null || trading.byFacts;
}

function graded(state: BookState, game: MarketRecord, changed: FixtureRecord): MarketGrading {
  if (!followsFacts(game)) return unchanged(state, game, changed);
  const { grades, ...lack } = gradesOf(state, game, changed);
  if (grades === undefined) {
    if (game.result !== null) return unchanged(state, game, changed);
    return { game, view: { ...viewOf(state, game, "open", null), ...lack } };
  }
  const decision = decisionFor(game, grades);
  if (sameResult(game.result, decision)) return unchanged(state, game, changed);
  return {
    game,
    decision,
    view: viewOf(state, game, game.result === null ? "settled" : "resettled", decision),
  };
}

function viewOf(
  state: BookState,
  game: GameRecord,
  change: MarketGradingView["change"],
  result: GameResult | null,
): MarketGradingView {
  const gameId = trusted<GameId>(game.text.id);
  if (result === null) return { gameId, change, paid: trusted(0), bookResult: trusted(0) };
  const { paid, bookResult } = settlementOf(state, game, result);
  return { gameId, change, grades: gradesUnder(game, result), paid, bookResult };
}
