// Fixtures, games and bets as a terminal shows them.
import type { BetListing, Facts, Fixture, Game, WithdrawalPreview, SettlePreview } from "@quorumbook/client";
import { lackingInWords } from "@quorumbook/sources";
import { fittedTable, table } from "../../lib/table.ts";
import type { Desk } from "./desk.ts";
import { namesOf } from "./names-of.ts";

export function formatFacts({
  state,
  score,
  halfTime,
  order,
  scoreAfterOvertime,
  sets,
  winner,
  shortened,
}: Facts): string {
  const finish = order?.map((tied) => tied.join("=")).join(",");
  return [
    state,
    score?.join("-"),
    halfTime && `(${halfTime.join("-")})`,
    scoreAfterOvertime && `overtime ${scoreAfterOvertime.join("-")}`,
    sets && `sets ${sets.join("-")}`,
    winner && `winner ${winner === 1 ? "home" : "away"}`,
    finish,
    shortened && "shortened",
  ]
    .filter(Boolean)
    .join(" ");
}

export function formatFixtures(fixtures: readonly Fixture[]): string {
  if (fixtures.length === 0) return "No fixtures found.";
  return table([
    ["ref", "start", "competition", "fixture", "markets", "state"],
    ...fixtures.map(({ ref, startsAt, competition, name, gameIds, ...fixture }) => [
      ref,
      startsAt.replace(":00.000", ""),
      competition,
      name,
      String(gameIds.length),
      formatState(fixture),
    ]),
  ]);
}

/** Such as `secondHalf 70' 0-1, model, by hand`. */
function formatState({
  state,
  facts,
  live,
  ...marks
}: Omit<Fixture, "ref" | "startsAt" | "competition" | "name" | "gameIds">): string {
  if (facts !== undefined && (live === undefined || state !== "halfTime"))
    return [formatFacts(facts), lackingInWords(marks.lacking), marks.voidsAt && `void at ${marks.voidsAt}`]
      .filter(Boolean)
      .join(", ");
  return [
    live === undefined ? state : `${live.phase} ${live.minute}' ${live.score.join("-")}`,
    live?.stoppage && `stopped for a ${live.stoppage}`,
    marks.cards && `red cards ${live?.redCards?.join("-")}`,
    marks.model && marks.inPlay && live?.cardsUnknown && "feed has no red cards",
    live?.added !== undefined && `${live.added} added`,
    live?.endsAt !== undefined && Date.parse(live.endsAt) <= Date.now() && "time is up",
    marks.tie && `tie ${marks.tie.ref}${marks.tie.leg === undefined ? "" : ` leg ${marks.tie.leg}`}`,
    marks.liveOutOfDate && "feed silent",
    marks.suspension && "suspended",
    marks.model && (marks.model.guessed ? "guessed model" : "model"),
    marks.control && "by hand",
  ]
    .filter(Boolean)
    .join(", ");
}

export function formatWithdrawal(
  desk: Desk,
  { voided, refunded, deduction, excess, markets, legs }: WithdrawalPreview,
): string {
  const emptied = markets.filter(({ change }) => change === "voided").length;
  return [
    `Bets voided: ${voided}. Refunded: ${desk.money(refunded)}. Deduction: ${deduction} %.`,
    legs !== undefined && `Legs of accumulators voided: ${legs}.`,
    emptied > 0 && `Markets that are left with too few runners, and voided: ${emptied}.`,
    excess > 0 &&
      `The house could then lose ${desk.money(excess)} more than its limit, so this needs --force.`,
  ]
    .filter(Boolean)
    .join("\n");
}

export function formatGames(
  desk: Desk,
  games: readonly Game[],
  width = process.stdout.columns || Infinity,
): string {
  const blocks = games.map(
    ({ id, question, status, outcomes, grades, priceVersion, pricedBy, pricesOutOfDate }) => [
      [
        `game ${id}`,
        question,
        status,
        [
          priceVersion && `price version ${priceVersion}`,
          pricedBy && `by ${pricedBy}`,
          pricesOutOfDate && "out of date",
        ]
          .filter(Boolean)
          .join(", "),
      ],
      ...outcomes.map(({ key, label, odds, staked }, at) => [
        `  ${key}`,
        label,
        grades?.[at] ?? String(odds ?? "-"),
        `staked ${desk.money(staked)}`,
      ]),
    ],
  );
  const aligned = table(blocks.flat());
  if (aligned.split("\n").every((line) => line.length <= width)) return aligned;
  // A long question would push the odds of every outcome off the terminal.
  return blocks.flatMap((rows) => [table(rows.slice(0, 1)), table(rows.slice(1))]).join("\n");
}

export function formatGameList(desk: Desk, games: readonly Game[]): string {
  const rows = games.map(({ id, status, totalStaked, question, outcomes, grades }) => [
    String(id),
    status,
    desk.money(totalStaked),
    status === "settled" && grades ? `${question} (${formatResult(outcomes, grades)})` : question,
  ]);
  return table([["game", "status", "staked", "question"], ...rows]);
}

/** Names the outcomes that pay anything, such as `Yes wins`. */
export function formatResult(outcomes: Game["outcomes"], grades: readonly string[]): string {
  if (grades.every((grade) => grade === "void")) return "all stakes are refunded";
  const verbs: Readonly<Record<string, string>> = {
    won: "wins",
    void: "is void",
    halfWon: "wins half",
    halfLost: "loses half",
  };
  const paying = grades.flatMap((grade, at) =>
    grade === "lost" ? [] : `${outcomes[at]?.label} ${verbs[grade] ?? `wins a dead heat at ${grade}`}`,
  );
  return paying.join(", ") || "no outcome wins";
}

export async function betsWords(
  desk: Desk,
  bets: readonly (BetListing & { readonly userId?: string })[],
): Promise<string> {
  if (bets.length === 0) return "No bets found.";
  const nameOf = await namesOf(desk, bets);
  const customer = bets.some(({ userId }) => userId !== undefined) ? "customer" : "";
  const sender = bets.some(({ keyId }) => keyId !== undefined) ? "placed by" : "";
  return fittedTable([
    ["bet", "placed", "game", "outcome", "stake", "odds", "status", "paid", customer, sender],
    ...bets.map((bet) => [
      String(bet.id),
      bet.placedAt,
      bet.question,
      bet.label,
      desk.money(bet.stake),
      bet.deduction ? `${bet.odds} less ${bet.deduction}%` : String(bet.odds),
      bet.replacedBy === undefined ? (bet.grade ?? bet.status) : `replaced by ${bet.replacedBy}`,
      bet.payout === null ? "" : desk.money(bet.payout),
      bet.userId === undefined ? "" : nameOf(bet.userId),
      bet.keyId === undefined ? "" : `key ${bet.keyId}`,
    ]),
  ]);
}

/** Continues the line of a result's preview. It is empty if the result reaches no multiple. */
export function formatMultiplesEffect(
  desk: Desk,
  { multiples: effect, multiplesUncounted }: Pick<SettlePreview, "multiples" | "multiplesUncounted">,
): string {
  if (multiplesUncounted) return "\nAccumulators: too many to count beforehand.";
  if (effect === undefined) return "";
  const { changed, open, paid, takenBack, bookResult } = effect;
  const back = takenBack > 0 ? ` Taken back: ${desk.money(takenBack)}.` : "";
  return `\nMultiples: ${changed} decided, ${open} still open. Paid: ${desk.money(paid)}.${back} House: ${desk.money(bookResult)}.`;
}
