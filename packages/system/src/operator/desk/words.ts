// Fixtures, games and bets as a terminal shows them.
import type { BetListing, Facts, Fixture, Game } from "@quorumbook/client";
import { table } from "../../lib/table.ts";
import type { Desk } from "./desk.ts";

export function formatFacts({ state, score, halfTime, order }: Facts): string {
  const finish = order?.map((tied) => tied.join("=")).join(",");
  return [state, score?.join("-"), halfTime && `(${halfTime.join("-")})`, finish].filter(Boolean).join(" ");
}

export function formatFixtures(fixtures: readonly Fixture[]): string {
  if (fixtures.length === 0) return "No fixtures found.";
  return table([
    ["ref", "start", "competition", "fixture", "markets", "state"],
    ...fixtures.map(({ ref, startsAt, competition, name, gameIds, state, facts }) => [
      ref,
      startsAt.replace(":00.000", ""),
      competition,
      name,
      String(gameIds.length),
      facts === undefined ? state : formatFacts(facts),
    ]),
  ]);
}

export function formatGames(desk: Desk, games: readonly Game[]): string {
  const rows = games.flatMap(({ id, question, status, outcomes, grades, priceVersion }) => [
    [`game ${id}`, question, status, priceVersion === undefined ? "" : `price version ${priceVersion}`],
    ...outcomes.map(({ key, label, odds, staked }, at) => [
      `  ${key}`,
      label,
      grades?.[at] ?? String(odds ?? "-"),
      `staked ${desk.money(staked)}`,
    ]),
  ]);
  return table(rows);
}

export function betsWords(desk: Desk, bets: readonly (BetListing & { readonly userId?: string })[]): string {
  if (bets.length === 0) return "No bets found.";
  const customer = bets.some(({ userId }) => userId !== undefined) ? "customer" : "";
  return table([
    ["bet", "placed", "game", "outcome", "stake", "odds", "status", "paid", customer],
    ...bets.map((bet) => [
      String(bet.id),
      bet.placedAt,
      bet.question,
      bet.label,
      desk.money(bet.stake),
      bet.deduction ? `${bet.odds} less ${bet.deduction}%` : String(bet.odds),
      bet.replacedBy === undefined ? (bet.grade ?? bet.status) : `replaced by ${bet.replacedBy}`,
      bet.payout === null ? "" : desk.money(bet.payout),
      bet.userId ?? "",
    ]),
  ]);
}
