// What a bet is due, written from docs/reference/settlement.md and not from the book's code. Money is BigInt, factors are
// fractions, every line is listed, and every answer is made again from the record and the facts.

export interface Moment {
  readonly at: number;
  readonly index: number;
}

export interface Span {
  readonly from: number;
  readonly until: number;
  readonly index: number;
  /** The match whose real start has set it. An admin's span has none. */
  readonly startOf?: number;
  /** Version 4 has set it. */
  readonly isOlder?: boolean;
}

export interface Market {
  readonly id: number;
  grades: readonly string[] | undefined;
  readonly nonRunners: { readonly position: number; readonly index: number; readonly deduction: number }[];
  spans: Span[];
  readonly pool: { readonly commissionBp: number; readonly tick: number } | undefined;
  readonly singles: Single[];
}

export interface Pick {
  readonly market: Market;
  readonly position: number;
}

export interface Leg {
  readonly odds: number;
  readonly picks: readonly Pick[];
}

/** A leg's row in the manual's table: what it was worth in hundred-millionths, or that it had a grade, or was voided. */
export type Term = number | "graded" | "leftOut";

export interface CashOut {
  readonly moment: Moment;
  readonly part: number;
  isUndone: boolean;
}

interface BetRecord<Terms> {
  readonly id: number;
  readonly owner: string;
  readonly stake: number;
  readonly moment: Moment;
  readonly cashOuts: (CashOut & Terms)[];
  isVoidedByStaff: boolean;
}

export interface Single extends BetRecord<{ readonly price: number }>, Pick {
  readonly odds: number;
  /** Its own log index. It differs from that of the moment after corrected odds. */
  readonly index: number;
  /** A real start has voided it under version 4, and has not been recorded again. */
  isLateOfOld: boolean;
}

export interface Multiple extends BetRecord<{ readonly cutBp: number; readonly terms: Map<Leg, Term> }> {
  readonly folds: readonly number[];
  readonly parts: readonly (readonly Leg[])[];
}

export interface Due {
  readonly status: string;
  readonly due: number;
  readonly unsold: number;
  /** The cash-outs that count. */
  readonly sold: readonly { readonly at: number; readonly stake: number; readonly price: number }[];
}

type Fraction = readonly [bigint, bigint];
const ONE: Fraction = [1n, 1n];
const ZERO: Fraction = [0n, 1n];
const over = (top: number, bottom: number): Fraction => [BigInt(top), BigInt(bottom)];
const times = ([a, b]: Fraction, [c, d]: Fraction): Fraction => [a * c, b * d];
const plus = ([a, b]: Fraction, [c, d]: Fraction): Fraction => [a * d + c * b, b * d];
const floorOf = (amount: number, [top, bottom]: Fraction): number => Number((BigInt(amount) * top) / bottom);

export const sum = (amounts: readonly number[]): number => amounts.reduce((total, each) => total + each, 0);

export function covers({ from, until, index }: Span, moment: Moment): boolean {
  return from <= moment.at && moment.at < until && moment.index < index;
}

function isInNewerSpan({ spans }: Market, moment: Moment): boolean {
  return spans.some((span) => span.isOlder !== true && covers(span, moment));
}

function gradeOfPick({ market, position }: Pick): string | undefined {
  return market.nonRunners.some((each) => each.position === position) ? "void" : market.grades?.[position];
}

export function deductionOf({ nonRunners }: Market, index: number): number {
  return Math.min(90, sum(nonRunners.map((each) => (each.index > index ? each.deduction : 0))));
}

/** The table of grades. @param won what a stake of 1 returns if it wins */
function factorOf(grade: string, won: Fraction): Fraction {
  if (grade === "won") return won;
  if (grade === "halfWon") return times(plus(ONE, won), over(1, 2));
  if (grade === "void") return ONE;
  if (grade === "halfLost") return over(1, 2);
  if (grade === "lost") return ZERO;
  const [top, bottom] = grade.split("/").map(Number);
  return times(won, over(top!, bottom!));
}

/** Steps 2 to 4 of the rule. @param priceOf undefined if the facts undo the cash-out */
function afterCashOuts<Terms>(
  { stake, cashOuts }: BetRecord<Terms>,
  priceOf: (cashOut: CashOut & Terms) => number | undefined,
  settle: (unsold: number) => [status: string, payout: number],
): Due {
  let unsold = stake;
  const sold = [];
  for (const cashOut of cashOuts) {
    const price = cashOut.isUndone || cashOut.part > unsold ? undefined : priceOf(cashOut);
    if (price === undefined) continue;
    unsold -= cashOut.part;
    sold.push({ at: cashOut.moment.at, stake: cashOut.part, price });
  }
  const [status, payout] = unsold === 0 ? ["cashedOut", 0] : settle(unsold);
  return { status, due: payout + sum(sold.map(({ price }) => price)), unsold, sold };
}

export function isCancelled(single: Single): boolean {
  return single.isVoidedByStaff || single.isLateOfOld || isInNewerSpan(single.market, single.moment);
}

export function dueOfSingle(single: Single): Due {
  if (isCancelled(single)) return { status: "void", due: single.stake, unsold: single.stake, sold: [] };
  return afterCashOuts(
    single,
    ({ moment, price }) => (isInNewerSpan(single.market, moment) ? undefined : price),
    (stake) => {
      const grade = gradeOfPick(single);
      if (grade === undefined) return ["open", 0];
      if (grade === "void") return ["void", stake];
      if (single.market.pool !== undefined) return settleInPool(single, single.market.pool);
      const winnings = floorOf(stake, over(single.odds, 10_000)) - stake;
      const paid = stake + floorOf(winnings, over(100 - deductionOf(single.market, single.index), 100));
      return [/lost/i.test(grade) ? "lost" : "won", floorOf(stake, factorOf(grade, over(paid, stake)))];
    },
  );
}

function settleInPool(
  { market, position, stake }: Single,
  { commissionBp, tick }: NonNullable<Market["pool"]>,
): [string, number] {
  const standing = market.singles.filter((each) => !isCancelled(each) && gradeOfPick(each) !== "void");
  const totalOf = (singles: Single[]): number => sum(singles.map((each) => each.stake));
  const winners = standing.filter((each) => gradeOfPick(each) !== "lost");
  if (winners.length === 0) return ["void", stake];
  const own = winners.filter((each) => each.position === position);
  if (own.length === 0) return ["lost", 0];
  const net = floorOf(totalOf(standing), over(10_000 - commissionBp, 10_000));
  const backed = new Set(winners.map((each) => each.position)).size;
  const share = floorOf(Math.max(0, net - totalOf(winners)), over(1, backed));
  const gain = floorOf(share, over(10_000, totalOf(own)));
  return ["won", floorOf(stake, over(10_000 + gain - (gain % tick), 10_000))];
}

function choices<Item>(items: readonly Item[], size: number): Item[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, at) =>
    choices(items.slice(at + 1), size - 1).map((rest) => [item].concat(rest)),
  );
}

export function linesOf({ folds, parts }: Multiple): Leg[][] {
  return parts.flatMap((part) => folds.flatMap((fold) => choices(part, fold)));
}

function returnOf(multiple: Multiple, factor: (leg: Leg) => Fraction): Fraction {
  return linesOf(multiple).reduce((total, line) => plus(total, line.map(factor).reduce(times)), ZERO);
}

export function isVoided({ parts, moment }: Multiple, leg: Leg): boolean {
  const place = Math.max(...parts.map((part) => part.indexOf(leg)));
  return parts.some((part) =>
    part[place]!.picks.some(({ market }) => market.spans.some((span) => covers(span, moment))),
  );
}

/** The grade by results and non-runners alone. */
export function gradeOfLeg({ picks }: Leg): string | undefined {
  const grades = picks.map(gradeOfPick);
  if (grades.includes(undefined)) return undefined;
  if (grades.length === 1) return grades[0];
  if (grades.some((grade) => grade !== "won" && grade !== "lost")) return "void";
  return grades.includes("lost") ? "lost" : "won";
}

export function dueOfMultiple(multiple: Multiple): Due {
  const { stake, parts, folds, moment } = multiple;
  if (multiple.isVoidedByStaff)
    return { status: "void", due: stake * linesOf(multiple).length, unsold: stake, sold: [] };
  const legs = parts.flat();
  const voided = legs.filter((leg) => isVoided(multiple, leg));
  const gradeOf = (leg: Leg): string | undefined => (voided.includes(leg) ? "void" : gradeOfLeg(leg));
  const presentFactor = (leg: Leg): Fraction => {
    const kept = over(100 - deductionOf(leg.picks[0]!.market, moment.index), 100);
    return factorOf(gradeOf(leg) ?? "void", plus(ONE, times(over(leg.odds - 10_000, 10_000), kept)));
  };
  return afterCashOuts(
    multiple,
    ({ moment: soldAt, part, cutBp, terms }) => {
      const wasOpen = (leg: Leg): boolean => typeof terms.get(leg) === "number";
      if (legs.some((leg) => wasOpen(leg) && leg.picks.some(({ market }) => isInNewerSpan(market, soldAt))))
        return undefined;
      const isOut = (leg: Leg): boolean =>
        voided.includes(leg) ||
        terms.get(leg) === "leftOut" ||
        (terms.get(leg) === "graded" && gradeOf(leg) === "void");
      if (voided.length > 0 && legs.every(isOut)) return undefined;
      const whole = returnOf(multiple, (leg) => {
        const term = terms.get(leg)!;
        if (isOut(leg)) return ONE;
        return typeof term === "number" ? over(term, 100_000_000) : presentFactor(leg);
      });
      return floorOf(part, times(whole, over(10_000 - cutBp, 10_000)));
    },
    (unsold) => {
      const alive = parts
        .filter((part) => part.filter((leg) => gradeOf(leg) !== "lost").length >= Math.min(...folds))
        .flat();
      if (alive.some((leg) => gradeOf(leg) === undefined)) return ["open", 0];
      const whole = returnOf(multiple, (leg) => (alive.includes(leg) ? presentFactor(leg) : ZERO));
      const payout = floorOf(unsold, whole);
      if (legs.every((leg) => gradeOf(leg) === "void")) return ["void", payout];
      return [payout > 0 ? "won" : "lost", payout];
    },
  );
}
