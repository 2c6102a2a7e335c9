// How a lost bet shows before the audit.
import type { Answer, Commands } from "@quorumbook/client";
import { expect, it, vi } from "vitest";
import { lookForLostBets } from "../crowd/audit.ts";
import { Bettor } from "../crowd/bettor.ts";
import { Session } from "../crowd/session.ts";
import { Tally } from "../crowd/tally.ts";
import { takeKinds } from "./take-kinds.ts";

const LOST = ["lost or doubled write"];
const request = { gameId: 1, outcome: "opt1", stake: 100, odds: 2 };

function accepted(id: number): Answer<unknown> {
  const value = { bet: { ...request, id, potentialPayout: 200 }, balance: 9_900, seq: 2, game: null };
  return { ok: true, value, index: 5, commandIndex: 5 };
}

function refused(code: string, more: { commandIndex?: number } = {}): Answer<unknown> {
  return { ok: false, problem: { code, status: 400, detail: code, facts: { code }, ...more } };
}

/** A bettor who has repeated each accepted bet, and has bet until these answers were used up. */
async function bettorAfter(...answers: Answer<unknown>[]): Promise<Bettor> {
  const session = new Session("http://book.invalid", "ann", "");
  vi.spyOn(session.client.commands, "placeBet").mockImplementation(
    () => Promise.resolve(answers.shift()) as ReturnType<Commands["placeBet"]>,
  );
  const bettor = new Bettor(session, new Tally(), { habits: { overSocket: 0, replayed: 100, misused: 0 } });
  bettor.welcome = 10_000;
  while (answers.length > 0) await bettor.place({ request, hopeless: false });
  return bettor;
}

it.each([
  ["a repeat with another id", [accepted(1), accepted(2)], LOST],
  ["a repeat that the book refuses", [accepted(1), refused("odds_changed", { commandIndex: 6 })], LOST],
  ["two bets with one id", [accepted(1), accepted(1), accepted(1), accepted(1)], LOST],
  ["a game that the book has lost", [refused("game_not_found", { commandIndex: 6 })], LOST],
  ["a game that a node does not have yet", [refused("game_not_found")], []],
  ["a repeat during an election", [accepted(1), refused("outcome_unknown"), accepted(1)], []],
  ["a repeat that does not reach the book", [accepted(1), refused("request_timeout")], []],
])("a bettor judges %s", async (_, answers, kinds) => {
  await bettorAfter(...answers);
  expect(takeKinds()).toEqual(kinds);
});

it.each([
  ["finds a bet that is gone", [{ id: 2 }], LOST],
  ["allows for a bet that was still under way", [{ id: 2 }, { id: 1 }], []],
])("a trial that ends early %s", async (_, items, kinds) => {
  const bettor = await bettorAfter(accepted(1), accepted(1));
  vi.spyOn(bettor.session.client.http, "get").mockResolvedValue({
    ok: true,
    value: { items, nextCursor: null },
    index: 6,
  });
  await lookForLostBets([bettor]);
  expect(takeKinds()).toEqual(kinds);
});
