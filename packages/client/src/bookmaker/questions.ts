// Translates between questions and the server's games, with the terms of betting-core's `openBookmaker`.
import { shown } from "../check-arguments.ts";
import type { Bet, BetListing, Game, NewGame, Rules } from "../types.ts";
import type { Payout, Question, QuestionOffer, Ticket } from "./plain-values.ts";
import { refusal } from "./refusal.ts";

/** The reserve in cents for two answers, and what each further answer adds. */
const RESERVES = { few: [10_000, 6_500], room: [100_000, 85_000], crowd: [200_000, 150_000] } as const;
const POOL = { strategy: "tote", virtualStake: 1000, commissionBp: 0, margin: 0, tick: 1 } as const;
/** Commissions and ticks are in ten-thousandths. */
const SCALE = 10_000;
/** The inverses of fair odds may add up to a little less than 1 in floating point. */
const ROUNDING = 1e-12;

export function newGameOf(
  { text, answers, odds = "pool", depth, closesAt }: QuestionOffer,
  rules: Rules,
): NewGame {
  const twice = answers.find((answer, at) => answers.findIndex((other) => isSame(answer, other)) < at);
  if (twice !== undefined)
    throw new RangeError(`ask: the answers must differ, but ${shown(twice)} is there twice.`);
  if (typeof odds !== "string") checkOdds(odds, answers);
  const { margin, marginMax = margin } = rules.pricing;
  if (depth !== undefined && odds !== "moving")
    throw new RangeError('ask: depth is for moving odds. Give odds: "moving" too.');
  const [forTwo, forEachMore] = depth === undefined ? [RESERVES.few[0], 0] : RESERVES[depth];
  const liability = Math.min(forTwo + forEachMore * (answers.length - 2), marginMax);
  const moving = { strategy: "lmsr", virtualStake: liability, margin: liability } as const;
  // A site's book scales the depth to its usual stake.
  const terms =
    odds === "moving" && rules.site !== undefined
      ? { odds, ...(depth && { depth }) }
      : { pricing: odds === "pool" ? POOL : odds === "moving" ? moving : { odds, marginMax } };
  return {
    question: text,
    category: "real",
    outcomes: answers,
    ...(closesAt !== undefined && { closesAt: new Date(closesAt).toJSON() }),
    ...terms,
  };
}

/** The server would only warn of a sure win. */
function checkOdds(odds: readonly number[], answers: readonly string[]): void {
  if (odds.length !== answers.length)
    throw new RangeError(`ask: odds must have ${answers.length} numbers, for ${answers.join(", ")}.`);
  if (odds.reduce((sum, each) => sum + 1 / each, 0) < 1 - ROUNDING)
    throw new RangeError(
      `ask: odds ${odds.join(", ")} give a sure win to whoever backs all outcomes. Lower them until their inverses add up to 1 or more.`,
    );
}

export function gameIdOf(questionId: string): number | undefined {
  const digits = /^question-([1-9]\d{0,8})$/.exec(questionId)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns the key of an answer, in upper or lower case. @throws Refusal that lists the answers */
export function answerNamed({ question, outcomes }: Game, pick: string): string {
  const outcome =
    outcomes.find(({ label }) => label === pick) ?? outcomes.find(({ label }) => isSame(label, pick));
  if (outcome !== undefined) return outcome.key;
  const labels = outcomes.map(({ label }) => `"${label}"`).join(", ");
  throw refusal("unknown_outcome", `"${question}" has no answer ${shown(pick)}. It has ${labels}.`);
}

export function questionOf(game: Game): Question {
  const { status, closesAt, winners = [game.winner] } = game;
  return {
    id: `question-${game.id}`,
    text: game.question,
    status: status === "voided" ? "calledOff" : status === "suspended" ? "closed" : status,
    closesAt: closesAt === undefined ? null : new Date(closesAt),
    answers: game.outcomes.map(({ key, label, odds, staked }) => ({
      pick: label,
      odds: game.strategy === "tote" ? null : odds,
      stakedCents: staked,
      hasWon: winners.some((winner) => winner === key),
    })),
  };
}

/** @param now the bet as it was last read. The response to a new bet does not say what its pool pays. */
export function ticketOf(bet: Bet, game: Game, customer: string, now: Partial<BetListing> = bet): Ticket {
  // Without a dividend, all that is known is that a pool's winner gets the stake back.
  const lacksDividend = game.pool !== undefined && now.status === "open" && now.dividend === undefined;
  const { dividend, potentialReturn = bet.potentialPayoutLeft ?? bet.potentialPayout } = lacksDividend
    ? { dividend: 1, potentialReturn: bet.stake }
    : (endedPoolTerms(game, bet, now.status) ?? now);
  const { label } = game.outcomes.find(({ key }) => key === bet.outcome)!;
  return {
    id: `single-${bet.id}`,
    customer,
    picks: [
      { question: `question-${game.id}`, market: game.question, pick: label, odds: dividend ?? bet.odds },
    ],
    stakeCents: bet.stake,
    potentialPayoutCents: dividend === undefined ? bet.potentialPayout : potentialReturn,
    potentialReturnCents: bet.status === "open" ? potentialReturn : null,
    status: bet.status,
    payoutCents: bet.payout,
    placedAt: new Date(bet.placedAt),
  };
}

/** The server lists an ended bet with odds that count the pool's virtual stake. This is what the real stakes pay if its pick wins alone. */
function endedPoolTerms(
  { pool, outcomes, totalStaked }: Game,
  { outcome, stake }: Bet,
  status: Bet["status"] | undefined,
) {
  if (pool === undefined || status === "open") return undefined;
  if (status !== "won" && status !== "lost") return { dividend: 1, potentialReturn: stake };
  const own = Math.max(stake, outcomes.find(({ key }) => key === outcome)!.staked);
  const net = Math.floor((totalStaked * (SCALE - pool.commissionBp)) / SCALE);
  const gained = Math.floor((Math.max(0, net - own) * SCALE) / own);
  const units = SCALE + gained - (gained % pool.tick);
  const [paid, per] = pool.isExact === true ? [Math.max(own, net), own] : [units, SCALE];
  return { dividend: units / SCALE, potentialReturn: Number((BigInt(stake) * BigInt(paid)) / BigInt(per)) };
}

/** Sums the decided bets of each customer. The largest profit comes first, and equal ones go by name. */
export function payoutsOf(tickets: readonly Ticket[]): Payout[] {
  const sums = new Map<string, Payout>();
  for (const { customer, ...ticket } of tickets) {
    if (ticket.payoutCents === null) continue;
    const stakeCents = (sums.get(customer)?.stakeCents ?? 0) + ticket.stakeCents;
    const payoutCents = (sums.get(customer)?.payoutCents ?? 0) + ticket.payoutCents;
    sums.set(customer, { customer, stakeCents, payoutCents, profitCents: payoutCents - stakeCents });
  }
  return [...sums.values()].sort(
    (one, other) => other.profitCents - one.profitCents || (one.customer < other.customer ? -1 : 1),
  );
}

function isSame(one: string, other: string): boolean {
  return one.trim().toLowerCase() === other.trim().toLowerCase();
}
