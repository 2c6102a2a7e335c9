// A customer funds a question, both trade on it, and its result is corrected, also weeks later.

import type { GameId } from "../../../src/index.ts";
import { reason } from "../../contract/desk.ts";
import { DAY } from "../../fixtures.ts";
import { MINUTE, type Stage } from "./stage.ts";

const VERDICTS = [{ winner: "opt1" }, { shares: [7, 3] }, { push: true }] as const;

export function playOwnQuestion(stage: Stage): void {
  const { dice } = stage;
  for (const userId of ["ann", "bob"])
    stage.send("enterPayment", { userId, kind: "deposit", amount: 5_000, reference: `${userId}-question` });
  const offer = { question: "Snow?", outcomes: ["Yes", "No"], subsidy: dice.between(1, 900) };
  if (!stage.send("fundQuestion", { actor: stage.customer(), ...offer })) return;
  const gameId = stage.book.totals().games as GameId;
  for (let step = 0; step < 8; step++) {
    const on = { actor: stage.customer(), gameId, outcome: `opt${dice.between(1, 2)}` };
    stage.wait(dice.pick([0, MINUTE]));
    stage.send("placeBet", { ...on, stake: dice.between(20, 300), odds: 20_000, accept: "any" });
    if (dice.percent(40))
      stage.send("sellPosition", { ...on, price: 0, ...dice.sometimes(50, { stake: 15 }) });
    else if (dice.percent(15)) stage.send("sellAllPositions", { actor: on.actor, gameId, price: 0 });
  }
  stage.send("closeGame", { gameId });
  if (dice.percent(30)) stage.send("voidGame", { gameId });
  else stage.send("settleGame", { gameId, ...dice.pick(VERDICTS) });
  for (let round = 0; round < 2; round++) {
    stage.wait(dice.pick([MINUTE, 3 * DAY, 40 * DAY]));
    stage.send("expire", { actor: "system" });
    stage.catchUp();
    stage.archive((stage.archivesEarly ? 2 : 30) * DAY);
    stage.send("resettleGame", { gameId, ...dice.pick(VERDICTS), voided: true, reason });
    stage.catchUp();
  }
}
