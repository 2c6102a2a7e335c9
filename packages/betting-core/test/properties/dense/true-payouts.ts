// Wrong starts and results leave no trace: at the end, a bet that nobody has sold or voided is paid as the true ones say.

import { deepStrictEqual, equal } from "node:assert/strict";
import type { BetView, GameId, MultipleView, PickFacts } from "../../../src/index.ts";
import { naivePaid } from "../../contract/naive-grades.ts";
import { type NaiveLeg, type NaivePick, naiveStanding } from "../../multiples/naive-multiples.ts";
import type { Stage, Watcher } from "./stage.ts";

type Bet = BetView | MultipleView;

export function truePayouts(stage: Stage): Watcher {
  const { book } = stage;
  const starts = new Map<number, number>();
  const spans: { games: readonly number[]; from: number; until: number }[] = [];
  const [singlesVoided, multiplesVoided] = [new Set<number>(), new Set<number>()];

  /** @returns undefined if staff have voided that time, or if two matches decide the market */
  function gradeOf({ placedAt }: Bet, gameId: GameId, outcome: string): string | undefined {
    const { status, type, grades, outcomes, fixtureId } = book.game(gameId)!;
    const position = Number(outcome.slice("opt".length)) - 1;
    const isInSpan = spans.some(
      ({ games, from, until }) => games.includes(gameId) && placedAt >= from && placedAt < until,
    );
    if (isInSpan || type === "winner") return undefined;
    const isVoid = placedAt >= (starts.get(fixtureId!) ?? Infinity) || outcomes[position]!.withdrawn;
    return isVoid || status === "voided" ? "void" : grades?.[position];
  }

  function checkSingle(bet: BetView): void {
    const grade = gradeOf(bet, bet.gameId, bet.outcome);
    if (grade === undefined || singlesVoided.has(bet.id) || bet.replaces !== undefined) return;
    const paid = naivePaid(grade, BigInt(bet.stake), BigInt(bet.odds), BigInt(bet.deduction ?? 0));
    equal(bet.payout, Number(paid), `${JSON.stringify(bet)} should pay ${paid}`);
  }

  function checkMultiple(multiple: MultipleView): void {
    const { id, stake, folds, legs, status, payout } = multiple;
    const facts = new Map<NaivePick, { grade: string | undefined; deduction: number }>();
    const legOf = (odds: number, { gameId, deduction = 0 }: PickFacts, outcome: string): NaiveLeg => {
      const pick = { game: gameId, position: 0 };
      facts.set(pick, { grade: gradeOf(multiple, gameId, outcome), deduction });
      return { odds, picks: [pick] };
    };
    const parts = [
      legs.map(({ odds, picks: [pick] }) => legOf(odds, pick!, pick!.outcome)),
      legs.flatMap(({ place, picks }) => (place ? [legOf(place.odds, place, picks[0]!.outcome)] : [])),
    ].filter((part) => part.length > 0);
    const isGraded = [...facts.values()].every(({ grade }) => grade !== undefined);
    if (!isGraded || multiplesVoided.has(id) || legs.some(({ picks }) => picks.length > 1)) return;
    // A span in one market of an each-way bet voids both of its parts.
    if (parts.length > 1 && spans.length > 0) return;
    const expected = naiveStanding({ stake, folds, parts }, (pick) => facts.get(pick)!);
    deepStrictEqual(
      { status, payout },
      expected,
      `${JSON.stringify(multiple)} should pay ${expected.payout}`,
    );
  }

  return {
    afterEntry({ command, applied }) {
      if (applied.outcome.status !== "accepted") return;
      if (command.type === "recordStart") starts.set(command.fixtureId, command.startsAt);
      if (command.type === "voidBet") singlesVoided.add(command.betId);
      if (command.type === "voidMultiple") multiplesVoided.add(command.multipleId);
      if (command.type !== "voidBets" && command.type !== "voidFixtureBets") return;
      const games = "gameId" in command ? [command.gameId] : stage.fixture(command.fixtureId).gameIds;
      spans.push({ games, from: command.from, until: command.until ?? Infinity });
    },
    atEnd() {
      for (const bet of stage.singles().filter(isUnsold)) checkSingle(bet);
      for (const multiple of stage.multiples().filter(isUnsold)) checkMultiple(multiple);
    },
  };
}

function isUnsold(bet: Bet): boolean {
  return bet.status !== "cashedOut" && !("stakeLeft" in bet);
}
