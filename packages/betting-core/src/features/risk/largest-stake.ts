// The rule `risk`: the largest stake that keeps a match, a person and their day within their limits. A bet is tested only
// where it wins, so one that lowers the risk is taken even if a limit is passed elsewhere.

import type { BookState } from "../../all-features/book-state.ts";
import { capOf } from "../../kernel/base/money.ts";
import { AMOUNT_MAX, BASIS_POINTS, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { defaultLimitOf, rulesOf } from "../../kernel/house/rules.ts";
import { termsOfPerson } from "../customers/terms.ts";
import { EVERYBODY, type MatchWagers } from "./match-wagers.ts";
import { Outlook } from "./outlook.ts";
import { freshnessOf } from "./price-age.ts";
import { matchOf } from "./risk-index.ts";
import type { RiskRules } from "./rules.ts";
import { type Wager, winOf } from "./wagers.ts";

/** What a slip asks of one match. */
export interface Asked {
  /** The outcomes on which it would count. */
  readonly picks: readonly { readonly game: GameRecord; readonly position: number }[];
  /** That of the oldest price which it takes. */
  readonly freshness: number;
  /** A stake of 1 puts this much on the match. */
  readonly lines: number;
  /** Returns the largest stake whose picks win at most that much together. */
  readonly stakeToWin: (win: number) => number;
}

export function largestOnMatch(state: BookState, rules: RiskRules, account: number, asked: Asked): number {
  const { picks, freshness, lines, stakeToWin } = asked;
  const { game: market } = picks[0]!;
  const wagers = state.risk.of(market);
  const { stakeMax = Number.POSITIVE_INFINITY, shareBp = BASIS_POINTS } = termsOfPerson(state, account) ?? {};
  const all = wagers.of(EVERYBODY);
  const ofAll = new Outlook(state, market, all);
  const own = new Outlook(state, market, wagersOfPerson(state, wagers, account));
  wagers.worstAtMost = ofAll.bestAtAnyScore;
  const bestIn = (outlook: Outlook): number =>
    Math.max(...picks.map(({ game, position }) => outlook.bestIfWins(game, position)));
  const [byAll, byPerson] = [bestIn(ofAll), bestIn(own)];
  const withoutLuck = Math.min(byAll, bestIn(outlookAsPlaced(state, market, all) ?? ofAll));
  const size = sizeOf(state, market);
  const within = (part: number, taken: number): number => {
    const room = Math.min(
      limitAt(rules.matchMax, size * part) - taken,
      limitAt(shareOf(rules.personMax, shareBp), size * part) - byPerson,
    );
    return room < 1 ? 0 : stakeToWin(Math.floor(room));
  };
  const upTo = (cost: number): number => Math.max(0, Math.floor((cost - own.cost) / lines));
  const ifSmall = Math.min(within(1, withoutLuck), upTo(rules.smallStake));
  return Math.min(Math.max(within(freshness, byAll), ifSmall), upTo(stakeMax));
}

/**
 * Counts each leg as it was placed, before any other had a result. A small stake that would have fitted then still fits, so
 * a lucky accumulator does not close the match. Lost ones count here too, or a group could back all sides of one earlier
 * match after another, and pile up winnings on this one. Undefined if nothing rides on the match.
 */
export function outlookAsPlaced(
  state: BookState,
  market: GameRecord,
  all: readonly Wager[],
): Outlook | undefined {
  const isRiding = state.version >= SINCE.realRisk && all.some(({ luck = 0 }) => luck > 0);
  return isRiding ? new Outlook(state, market, all.map(asPlaced)) : undefined;
}

function asPlaced({ luck = 0, ...wager }: Wager): Wager {
  return { ...wager, win: wager.win - luck };
}

/**
 * A person's losing bets make no room for their winning ones. Otherwise they could back both sides and cash one out, or
 * back one side at a fresh price to get more of an old price on the other.
 */
export function wagersOfPerson({ persons }: BookState, wagers: MatchWagers, account: number): Wager[] {
  return persons
    .accountsOf(account)
    .flatMap((each) => wagers.of(each))
    .map(({ game, position, win, cost, gain }) => ({ game, position, win, stake: 0, cost, gain }));
}

/** How much more the person's bets of this day may win. Those that wait count already. */
export function winLeftToday(state: BookState, rules: RiskRules, account: number, at: number): number {
  const { dayWins, persons, waiting } = state;
  let left = shareOf(rules.dayMax, termsOfPerson(state, account)?.shareBp ?? BASIS_POINTS);
  for (const each of persons.accountsOf(account)) {
    left -= dayWins.on(each, at);
    if (waiting.heldBy(each) === 0) continue;
    for (const record of waiting.ofAccount(each)) {
      if (record.type === "placeMultiple") left -= record.claim.potentialPayout - record.claim.cost;
      else if (record.type === undefined && record.countedOdds !== undefined)
        left -= winOf(record.stake, record.countedOdds);
    }
  }
  return left;
}

/** A single on an outcome that is offered, in a game that is at risk. */
export interface Single {
  readonly account: number;
  readonly game: GameRecord;
  readonly position: number;
  readonly odds: number;
}

export function largestSingle(state: BookState, rules: RiskRules, single: Single, at: number): number {
  const { account, game, odds } = single;
  const stakeToWin = (win: number): number => (win < 1 ? 0 : capOf(win, trusted(odds)));
  const asked = { picks: [single], freshness: freshnessOf(state, game, at), lines: 1, stakeToWin };
  const today = stakeToWin(winLeftToday(state, rules, account, at));
  return Math.min(today, largestOnMatch(state, rules, account, asked));
}

/** Whether the stake fits even if all wagers could win together. Most do, and need no `largestSingle`. */
export function surelyFits(
  state: BookState,
  rules: RiskRules,
  single: Single,
  stake: number,
  at: number,
): boolean {
  const { account, game, odds } = single;
  const win = winOf(stake, odds);
  return (
    surelyFitsMatch(state, rules, account, game, {
      win,
      cost: stake,
      freshness: freshnessOf(state, game, at),
    }) && win <= winLeftToday(state, rules, account, at)
  );
}

/** If this holds, so does `largestOnMatch`. @param market any game of the match */
export function surelyFitsMatch(
  state: BookState,
  rules: RiskRules,
  account: number,
  market: GameRecord,
  { win, cost, freshness }: Pick<Wager & Asked, "win" | "cost" | "freshness">,
): boolean {
  const terms = termsOfPerson(state, account);
  const wagers = state.risk.of(market);
  const own = wagers.atMost(state.persons.accountsOf(account));
  const ownCost = own.cost + cost;
  const part = sizeOf(state, market) * (ownCost <= rules.smallStake ? 1 : freshness);
  return (
    ownCost <= (terms?.stakeMax ?? ownCost) &&
    wagers.worstAtMost + win <= limitAt(rules.matchMax, part) &&
    own.win + win <= limitAt(shareOf(rules.personMax, terms?.shareBp ?? BASIS_POINTS), part)
  );
}

/** A match whose markets a trader has given twice the default limit has twice the limits of the rule. */
export function sizeOf(state: BookState, market: GameRecord): number {
  const match = matchOf(market);
  const limit = match < 0 ? undefined : state.fixtureLimits.get(match);
  return limit === undefined ? 1 : limit / Math.max(1, defaultLimitOf(rulesOf(state)));
}

export function limitAt(whole: number, part: number): number {
  return Math.min(AMOUNT_MAX, Math.round(whole * part));
}

function shareOf(limit: number, shareBp: number): number {
  return Math.floor((limit * shareBp) / BASIS_POINTS);
}
