// The CPU time of an accumulator here and in another checkout. The two books take short turns, so both meet the same machine.
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { AMOUNT_MAX } from "@quorumbook/betting-core";
import { threadUs } from "../lib/cpu-time.ts";
import { type Row, rowOf } from "../lib/report.ts";
import { accumulator, type Core, Desk, KICK_OFF, MATCHES } from "./desk.ts";

const BETS_A_TURN = 1_000;
const RISK = { matchMax: AMOUNT_MAX, personMax: AMOUNT_MAX, dayMax: AMOUNT_MAX };

export async function costsAgainst(folder: string, bets: number): Promise<Row[]> {
  const other = (await import(
    pathToFileURL(resolve(folder, "packages/betting-core/src/index.ts")).href
  )) as Core;
  return ["plain", "risk"].flatMap((rules) => {
    const desks = [new Desk(), new Desk(other)];
    if (rules === "risk")
      for (const desk of desks) desk.apply({ type: "setRules", risk: RISK, reason: "Bench" });
    const inTurns = (name: string, turns: number, work: (desk: Desk, turn: number) => void): Row => {
      const us = [0, 0];
      for (let turn = 0; turn < turns; turn++) {
        for (const side of [turn % 2, 1 - (turn % 2)]) {
          const before = threadUs();
          work(desks[side]!, turn);
          us[side]! += (threadUs() - before) / bets;
        }
      }
      return rowOf(`multiples.${name}_us.${rules}`, "µs", [us[0]!], [us[1]!]);
    };
    return [
      inTurns("place", Math.ceil(bets / BETS_A_TURN), (desk, turn) => {
        const end = Math.min(bets, (turn + 1) * BETS_A_TURN);
        for (let number = turn * BETS_A_TURN; number < end; number++) desk.apply(accumulator(number));
      }),
      inTurns("pay", MATCHES, (desk, turn) => {
        desk.now = KICK_OFF;
        desk.apply({
          type: "recordFacts",
          fixtureId: MATCHES - turn,
          facts: { state: "final", score: [3, 0] },
        });
        while (desk.book.multiples.totals().pending > 0) desk.apply({ type: "expire" });
      }),
    ];
  });
}
