// What `putFixture` commands would do, one after another. It changes nothing, so the command and its dry run share it.

import type { BookState } from "../../all-features/book-state.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type GameId, ROWS_MAX, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { freeMoneyOf } from "../../kernel/games/margin.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { hasPassed } from "../../kernel/games/stops.ts";
import { isSameKind, kindFault } from "../../markets/market-kind.ts";
import { sportOf } from "../../markets/sport.ts";
import { fixtureModel, isGuessed, type ModelRequest } from "../../match-model/fixture-model.ts";
import { halfTimeOf, hasBegun, timesOf } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord, fixtureStateOf, isOver } from "../fixtures/fixtures-table.ts";
import { takenOver } from "../fixtures/follow-fixture.ts";
import { hasGuessedPrices } from "../fixtures/guessed-prices.ts";
import { GUESS_REFUSED, refusesGuess } from "../fixtures/refused-prices.ts";
import { withoutFormerModel } from "./changed-sport.ts";
import { withoutUndoing } from "./feed-marks.ts";
import { detailsFault, keepingRealStart, withDetails, withTimes } from "./fixture-details.ts";
import {
  defaultName,
  labelsFault,
  namesFault,
  participantsMax,
  sidesFault,
  withNames,
} from "./fixture-names.ts";
import { decidedTieFault, withTie, withTieMarkets } from "./fixture-tie.ts";
import { followedModel, guessFault } from "./guess-marks.ts";
import { withListedStart } from "./last-listed.ts";
import { hasBets, hasPicks, type MarketRecord, marketsOf } from "./markets-of.ts";
import { hasOtherOdds, type NewMarket, type NewPrices, planMarket, planPrices } from "./plan-market.ts";
import type { FixturePut, MarketRequest, PutFixture } from "./put-fixture.ts";
import type { SetModel } from "./set-model.ts";
import { marksFault, otherMatchFault } from "./source-marks.ts";

const REF = /^[\w.~:/-]{1,64}$/;
const MARKETS_MAX = 64;

/** What an import asks for and does not get: other names after a bet, or other prices without `updatePrices`. */
export type PassedOver = "names_differ" | "prices_stay";

export interface FixturePlan {
  readonly result: FixturePut["result"];
  /** The fixture as it will be, with the ids of its new markets. */
  readonly fixture: FixtureRecord;
  readonly markets: readonly NewMarket[];
  readonly prices: readonly NewPrices[];
  readonly passedOver: ReadonlySet<PassedOver>;
}

interface Known {
  readonly fixture: FixtureRecord;
  /** The markets that the book has. */
  readonly games: readonly MarketRecord[];
  /** The kinds of all its markets, also of those that are only planned. */
  readonly kinds: readonly MarketKind[];
}

/** A plan in the making. */
interface Draft {
  fixture: FixtureRecord;
  readonly known: Known | undefined;
  readonly markets: NewMarket[];
  readonly prices: NewPrices[];
  readonly passedOver: Set<PassedOver>;
}

export class FixturePlanner {
  readonly #state: BookState;
  readonly #at: number;
  /** By `ref`: what earlier plans have made. The next three count those plans as well. */
  readonly #planned = new Map<string, Known>();
  #house: number;
  #fixtures: number;
  #games: number;

  constructor(state: BookState, at: number) {
    this.#state = state;
    this.#at = at;
    this.#house = freeMoneyOf(state);
    this.#fixtures = state.fixtures.count;
    this.#games = state.games.count;
  }

  plan(asked: PutFixture): FixturePlan | Rejection {
    const { version } = this.#state;
    const sent = withoutUndoing(this.#state, withListedStart(this.#state, asked));
    const known = this.#known(sent);
    const before = known?.fixture;
    const command = keepingRealStart(before, sent);
    if ("code" in command) return command;
    const wrong =
      fieldsFault(command, participantsMax(this.#state, before)) ??
      identityFault(command, before, version) ??
      takenOver(before, command) ??
      otherMatchFault(this.#state, before, command, this.#at);
    if (wrong !== undefined) return wrong;
    const fixture = withTimes(before ?? newFixture(this.#fixtures + 1, command), command);
    const isTooLate =
      version < SINCE.reportBeginsPlay
        ? fixture.startsAt !== before?.startsAt && hasPassed(timesOf(fixture, version).closesAt, this.#at)
        : before === undefined && !fixture.inPlay && fixture.startsAt <= this.#at;
    if (isTooLate) return invalid("startsAt", "has passed; give a later time, or set inPlay");
    const draft = draftOf(fixture, known);
    const takesPrices = (game: MarketRecord): boolean =>
      command.guess === undefined
        ? command.updatePrices === true
        : this.#follows(fixture, command) && hasGuessedPrices(fixture, game);
    return (
      this.#describe(draft, command) ??
      this.#addMarkets(
        draft,
        this.#offerAgain(draft, command) ?? askedMarkets(draft, command),
        takesPrices,
      ) ??
      this.#finish(draft)
    );
  }

  planModel(fixture: FixtureRecord, { model, standardMarkets }: SetModel): FixturePlan | Rejection {
    const draft = draftOf(fixture, this.#knownAs(fixture));
    // No importer takes this way, so a model that only looks like a guess is a person's.
    const isOwn = this.#state.version >= SINCE.checkedPrices && model?.guessed === undefined;
    const marked = isOwn && model !== undefined && isGuessed(model) ? { ...model, guessed: false } : model;
    if (refusesGuess(this.#state, marked)) return invalid("guessed", GUESS_REFUSED);
    const next = withModel(fixture, marked, "");
    if ("code" in next) return next;
    draft.fixture = next;
    const markets = askedMarkets(draft, { markets: [], standardMarkets });
    return this.#addMarkets(draft, markets, () => false) ?? this.#finish(draft);
  }

  #known({ ref, startsAt }: PutFixture): Known | undefined {
    const fixture = this.#state.fixtures.find(ref);
    if (fixture === undefined || this.#planned.has(ref)) return this.#planned.get(ref);
    return fixture.lapsed === true && fixture.startsAt !== startsAt ? undefined : this.#knownAs(fixture);
  }

  #knownAs(fixture: FixtureRecord): Known {
    const games = marketsOf(this.#state, fixture);
    return { fixture, games, kinds: games.map(({ trading }) => trading.kind) };
  }

  /** A new date without prices brings back the markets that lapsed. Where money is real, it needs fresh prices. */
  #offerAgain({ fixture }: Draft, { markets, model }: PutFixture): readonly MarketRequest[] | undefined {
    const state = this.#state;
    const lacksPrices = model === undefined && markets.length + fixture.gameIds.length === 0;
    const isAhead = fixture.facts === null && !hasBegun(fixture, this.#at, state.version);
    if (!lacksPrices || !isAhead || state.rules?.payments !== "none") return undefined;
    return fixture.lapsedOffer?.filter((request) => !("path" in planMarket(state, fixture, request)));
  }

  /** A guess knows nothing of the play, so it moves no price from the start on. */
  #follows(fixture: FixtureRecord, { guess }: PutFixture): boolean {
    return guess !== undefined && !hasBegun(fixture, this.#at, this.#state.version);
  }

  /** Takes names, sport and model. A finished fixture keeps what it has, so that an old file is no error. */
  #describe(draft: Draft, command: PutFixture): Rejection | undefined {
    const { games = [], kinds = [] } = draft.known ?? {};
    const renamed = withNames(draft.fixture, command);
    if (renamed !== draft.fixture) {
      if (isOver(renamed) || hasPicks(this.#state, renamed.id) || hasBets(this.#state, games))
        draft.passedOver.add("names_differ");
      else draft.fixture = renamed;
    }
    if (isOver(draft.fixture)) return undefined;
    if (refusesGuess(this.#state, command.model)) return invalid("model", GUESS_REFUSED);
    const wrong = guessFault(this.#state, command);
    if (wrong !== undefined) return wrong;
    const planned = () => Array.from(this.#planned.values(), (each) => each.fixture);
    const detailed = withoutFormerModel(this.#state, draft.fixture, withDetails(draft.fixture, command));
    const fixture = withTie(this.#state, detailed, command.tie, planned);
    if ("code" in fixture) return fixture;
    const next = withModel(fixture, command.model ?? fixture.model, "model.");
    if ("code" in next) return next;
    // A first model moves no price, unless markets wait for one.
    const movesPrices = fixture.model !== undefined || games.some(({ trading }) => trading.byModel === true);
    const stays = next !== fixture && movesPrices && command.updatePrices !== true;
    const kept = this.#follows(fixture, command)
      ? withModel(fixture, followedModel(fixture, command), "model.")
      : fixture;
    if ("code" in kept) return kept;
    if (stays && JSON.stringify(kept.model) !== JSON.stringify(next.model))
      draft.passedOver.add("prices_stay");
    draft.fixture = stays ? kept : next;
    return labelsFault(kinds, draft.fixture.participants);
  }

  #addMarkets(
    draft: Draft,
    asked: readonly MarketRequest[],
    takesPrices: (game: MarketRecord) => boolean,
  ): Rejection | undefined {
    const state = this.#state;
    const { fixture, markets } = draft;
    const { games = [], kinds = [] } = draft.known ?? {};
    for (const [place, request] of asked.entries()) {
      const wrong = kindFault(request, fixture.participants.length);
      const first = asked.findIndex((other) => isSameKind(other, request));
      if (first < place)
        return invalid(`markets.${place}`, `repeats markets.${first}; name each market once`);
      const position = wrong === undefined ? kinds.findIndex((kind) => isSameKind(kind, request)) : -1;
      if (position < 0) {
        const market = wrong ?? planMarket(state, fixture, request);
        if ("path" in market) return invalid(`markets.${place}.${market.path}`, market.message);
        markets.push(market);
        continue;
      }
      const game = games[position];
      if (game === undefined || !hasOtherOdds(state, game, request)) continue;
      const prices = takesPrices(game) ? planPrices(state, game, request.pricing.odds ?? []) : undefined;
      if (prices === undefined) draft.passedOver.add("prices_stay");
      else if ("path" in prices) return invalid(`markets.${place}.${prices.path}`, prices.message);
      else draft.prices.push(prices);
    }
    const count = kinds.length + markets.length;
    if (count > MARKETS_MAX)
      return invalid("markets", `a fixture has at most ${MARKETS_MAX} markets, not ${count}`);
    return this.#games + markets.length > ROWS_MAX ? invalid("markets", "the book is full") : undefined;
  }

  #finish({ known, ...draft }: Draft): FixturePlan | Rejection {
    const { fixture: moved, markets, prices } = draft;
    if (moved === known?.fixture && markets.length + prices.length === 0) return { ...draft, result: "same" };
    const isHalfOver =
      moved.facts?.state === "halfTime" && markets.some(({ kind }) => kind.period === "firstHalf");
    if (isOver(moved) || isHalfOver) return { code: "wrong_status", state: fixtureStateOf(moved) };
    const margin = markets.reduce((sum, { pricing }) => sum + pricing.margin, 0);
    if (markets.length > 0 && margin > this.#house) {
      return { code: "house_underfunded", house: trusted(this.#house), margin: trusted(margin) };
    }

    const { games = [], kinds = [] } = known ?? {};
    const gameIds = [
      ...moved.gameIds,
      ...markets.map((_, place) => trusted<GameId>(this.#games + 1 + place)),
    ];
    const fixture = withTieMarkets({ ...moved, gameIds }, [
      ...kinds.map((kind, place) => ({ kind, byModel: games[place]?.trading.byModel === true })),
      ...markets,
    ]);
    if ("code" in fixture) return fixture;
    const decided = decidedTieFault(this.#state, known?.fixture, fixture);
    if (decided !== undefined) return decided;
    this.#games += markets.length;
    this.#house -= margin;
    this.#fixtures = Math.max(this.#fixtures, fixture.id);
    this.#planned.set(fixture.ref, { fixture, games, kinds: [...kinds, ...markets.map(({ kind }) => kind)] });
    return { ...draft, fixture, result: known === undefined ? "created" : "changed" };
  }
}

function draftOf(fixture: FixtureRecord, known: Known | undefined): Draft {
  return { fixture, known, markets: [], prices: [], passedOver: new Set() };
}

/** A fixture with a model and without markets gets the standard ones. */
function askedMarkets(
  { fixture }: Draft,
  asked: {
    readonly markets: readonly MarketRequest[];
    readonly standardMarkets?: readonly MarketKind[] | undefined;
  },
): readonly MarketRequest[] {
  const { markets, standardMarkets = [] } = asked;
  if (markets.length + fixture.gameIds.length > 0 || fixture.model === undefined || isOver(fixture))
    return markets;
  const isHalfOver = halfTimeOf(fixture) !== undefined;
  return standardMarkets
    .filter(({ period }) => !isHalfOver || period === undefined)
    .map((kind) => Object.assign({ pricing: {} }, kind));
}

/**
 * Gives a fixture a model, and returns the same record if nothing changes. @param prefix goes before the path of a
 * fault
 */
function withModel(
  fixture: FixtureRecord,
  asked: ModelRequest | undefined,
  prefix: string,
): FixtureRecord | Rejection {
  const model = asked && fixtureModel(asked);
  if (model !== undefined && "path" in model) return invalid(prefix + model.path, model.message);
  if (model !== undefined && (sportOf(fixture) !== "football" || fixture.participants.length !== 2))
    return invalid("model", "is for football matches only");
  return JSON.stringify(model) === JSON.stringify(fixture.model) ? fixture : amended(fixture, { model });
}

function fieldsFault(command: PutFixture, most: number): Rejection | undefined {
  if (!REF.test(command.ref)) return invalid("ref", "must be 1 to 64 of A–Z a–z 0–9 . _ ~ : / -");
  return namesFault(command, most) ?? detailsFault(command) ?? marksFault(command);
}

/** In a book of version 2, no name can change. */
function identityFault(
  command: PutFixture,
  before: FixtureRecord | undefined,
  version: number,
): Rejection | undefined {
  if (before === undefined) {
    const needsName = command.name === undefined && command.participants.length > 2;
    return needsName ? invalid("name", "must be given for more than two participants") : undefined;
  }
  const fixed =
    version < SINCE.renamedFixtures
      ? (["competition", "participants", "name"] as const)
      : (["competition"] as const);
  for (const field of fixed) {
    const old = JSON.stringify(before[field]);
    if (command[field] !== undefined && JSON.stringify(command[field]) !== old) {
      return invalid(
        field,
        `cannot change: the ref ${before.ref} has ${old}. Use a new ref for another fixture`,
      );
    }
  }
  return sidesFault(before, command);
}

function newFixture(id: number, command: PutFixture): FixtureRecord {
  const { ref, competition, participants, name = defaultName(participants), startsAt } = command;
  return {
    id,
    ref,
    competition,
    name,
    participants: [...participants],
    startsAt,
    inPlay: false,
    delayMs: 0,
    facts: null,
    gameIds: [],
  };
}
