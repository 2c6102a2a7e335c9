// What the simulated bettors bet on. They share one view of the offer, which is a few seconds old at most.
import type { BetOrder, Commands, Game, MultipleRequest } from "@quorumbook/client";
import { crowdBet } from "./crowd-bet.ts";
import { DEMO_REF, SNAIL_RACE } from "./league.ts";
import { drawOne } from "./play-match.ts";

const FRESH_MS = 2_000;
/** Simulated fixtures start within this time of now. */
const WITHIN_MS = 15 * 60_000;
const STAKES = [50, 100, 100, 200, 200, 500];
/** The other bets go to each fixture's first market. */
const SIDE_MARKET_SHARE = 0.3;
const LEGS_MAX = 4;
const MULTIPLE_SHARE = 0.05;
/** Each open snail race gets this share of the bets. */
const SNAIL_SHARE = 0.06;

export class CrowdChoices {
  readonly #commands: Commands;
  #readAt = -Infinity;
  /** The first market of each fixture that is open. */
  #mains: readonly Game[] = [];
  /** All open markets of one fixture. It is another one each time. */
  #others: readonly Game[] = [];
  #snailRaces: readonly Game[] = [];

  constructor(commands: Commands) {
    this.#commands = commands;
  }

  /** If the nodes do not answer, the old view stays. */
  async refresh(): Promise<void> {
    if (performance.now() - this.#readAt < FRESH_MS) return;
    this.#readAt = performance.now();
    const [from, to] = [-WITHIN_MS, WITHIN_MS].map((ms) => new Date(Date.now() + ms).toISOString());
    const list = await this.#commands.fixtures({ state: "scheduled", from, to });
    if (!list.ok) return;
    this.#mains = list.value.items.flatMap(({ ref, main }) =>
      ref.startsWith(DEMO_REF) && main && isOpen(main) ? [main] : [],
    );
    const fixtureId = this.#mains.length > 0 ? anyOf(this.#mains).fixtureId : undefined;
    const detail = fixtureId === undefined ? undefined : await this.#commands.fixture(fixtureId);
    this.#others = detail?.ok ? detail.value.games.filter(isOpen) : [];
    const virtual = await this.#commands.games({ category: "virtual", status: "open" });
    if (virtual.ok)
      this.#snailRaces = virtual.value.items.filter(
        (game) => isOpen(game) && game.question.startsWith(SNAIL_RACE.name),
      );
  }

  next(): BetOrder | MultipleRequest | undefined {
    void this.refresh();
    if (Math.random() < SNAIL_SHARE * this.#snailRaces.length)
      return crowdBet(anyOf(this.#snailRaces), SNAIL_RACE.pricing, performance.now(), Math.random);
    return (Math.random() < MULTIPLE_SHARE ? this.multiple() : undefined) ?? this.single();
  }

  /** @param atOnce chooses a match that has not begun, where a bet does not wait */
  single(atOnce = false): BetOrder | undefined {
    const isSide = this.#others.length > 0 && Math.random() < SIDE_MARKET_SHARE;
    const games = atOnce ? this.#toCome() : isSide ? this.#others : this.#mains;
    return games.length === 0 ? undefined : { ...pickOf(anyOf(games)), stake: anyOf(STAKES), accept: "any" };
  }

  /** An accumulator on matches to come. */
  multiple(): MultipleRequest | undefined {
    const matches = this.#toCome().filter(({ type }) => type === "1x2");
    const legs = [...new Set(matches.slice(0, LEGS_MAX).map(() => anyOf(matches)))]
      .map(pickOf)
      .map(({ odds, ...pick }) => ({ picks: [pick], odds }));
    return legs.length < 2 ? undefined : { stake: 100, accept: "any", legs };
  }

  #toCome(): Game[] {
    return this.#mains.filter(({ startsAt = "" }) => Date.parse(startsAt) > Date.now() + FRESH_MS);
  }
}

function isOpen({ status, outcomes }: Game): boolean {
  return status === "open" && outcomes.some(({ odds }) => odds !== null);
}

/** Favourites get more bets. */
function pickOf({ id, outcomes }: Game) {
  const { key, odds } = drawOne(
    outcomes,
    (outcome) => (outcome.odds === null ? 0 : 1 / outcome.odds),
    Math.random,
  );
  return { gameId: id, outcome: key, odds: odds ?? 2 };
}

function anyOf<Item>(items: readonly Item[]): Item {
  return drawOne(items, () => 1, Math.random);
}
