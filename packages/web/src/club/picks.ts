// A member's picks as the form and the grid show them.
import type { Fixture, MatchPick, RoundMatch } from "@quorumbook/client";
import type { Tap } from "./taps.ts";
import { shortNameOf } from "../matches/play.ts";
import type { Market } from "../matches/result.ts";

const points = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 });

export function formatPoints(value: number): string {
  return points.format(value);
}

/** The match as it will be when these taps are saved. Its start closes it, even without a connection. */
export function withTaps(match: RoundMatch, taps: readonly Tap[], roundId: string, now: number): RoundMatch {
  let { pick, joker, state } = match;
  for (const tap of taps) {
    const isHere = tap.fixtureId === match.fixture.id;
    if ("pick" in tap) pick = isHere ? tap.pick : pick;
    else if (tap.roundId === roundId && (isHere || tap.joker)) joker = isHere && tap.joker;
  }
  if (takesPicks(match) && Date.parse(match.fixture.startsAt) <= now) state = "locked";
  return { ...match, pick, joker, state };
}

/** A member can also pick ahead, while the match waits for its round. */
export function takesPicks({ state, asks }: RoundMatch): boolean {
  return asks !== null && (state === "open" || state === "waiting");
}

export function isPicked({ pick, asksThrough }: RoundMatch): boolean {
  return (pick?.winner ?? pick?.score) !== undefined && (!asksThrough || pick?.through !== undefined);
}

export function hasBegun({ state, asks }: RoundMatch): boolean {
  return asks !== null && (state === "running" || state === "over");
}

/** What a pick is compared with, as far as the round tells: by its choices, or by the score that the book has counted. */
export function pickedMarket({ asks, options, result, fixture }: RoundMatch): Market {
  if (asks === "winner") return { type: options.some(({ winner }) => winner === 0) ? "1x2" : "winner" };
  const { score, sets, state } = fixture.facts ?? {};
  if (sets) return { period: "sets" };
  const isLater = state === "final" && result?.score && String(result.score) !== String(score);
  return isLater ? { period: "withOvertime" } : { type: "1x2" };
}

/** Whether two sides meet. A question with two answers has a name of its own. */
export function isDuel({ participants, name, teams }: Fixture): boolean {
  return participants.length === 2 && (teams !== undefined || name === participants.join(" – "));
}

/** `1`, `X`, `2`, `2–1`, or the answer to a question. It is empty without a pick. */
export function pickSign(pick: MatchPick | null, fixture: Fixture): string {
  if (pick?.winner === undefined) return pick?.score?.join("–") ?? "";
  if (pick.winner === 0) return "X";
  return isDuel(fixture) ? String(pick.winner) : (fixture.participants[pick.winner - 1] ?? "");
}

/** Three letters for a column of the grid: `ARS`, `NEW` for Newcastle Utd, `MUN` for Man Utd, or `WHU`. */
export function sideCode(fixture: Fixture, side: number): string {
  const name = shortNameOf(fixture, side).replace(/\bUtd\b/, "United");
  const [first = name, second, third] = name.match(/\p{L}{3,}/gu) ?? [];
  if (!second || (first.length > 3 && /^(United|Town)$/.test(second))) return first.slice(0, 3).toUpperCase();
  return (first.charAt(0) + (third ? second.charAt(0) + third.charAt(0) : second.slice(0, 2))).toUpperCase();
}

/** Whether every part of a pick came true. One that is partly right can still give points. */
export function isAllRight(
  { winner, score, through }: MatchPick,
  result: NonNullable<RoundMatch["result"]>,
): boolean {
  const isResultRight = score ? score.join() === result.score?.join() : result.winners.includes(winner ?? -1);
  return isResultRight && (through === undefined || through === result.through);
}

/** Whether a pick has the right winner, or the draw. */
export function hasWinner({ winner, score }: MatchPick, result: NonNullable<RoundMatch["result"]>): boolean {
  const leadOf = ([home = 0, away = 0]: readonly number[]): number => Math.sign(home - away);
  return score ? leadOf(score) === leadOf(result.score ?? []) : result.winners.includes(winner ?? -1);
}

/** The winner of a single knock-out match goes through, so one tap answers both. A second leg does not tell. */
export function changedPick({ pick, asksThrough, fixture }: RoundMatch, result: MatchPick): MatchPick {
  const [home = 0, away = 0] = result.score ?? [];
  const winner = result.winner ?? (home === away ? 0 : home > away ? 1 : 2);
  const through = asksThrough && winner > 0 && fixture.tie === undefined ? winner : pick?.through;
  return { ...result, ...(through !== undefined && { through }) };
}
