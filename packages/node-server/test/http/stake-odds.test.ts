// A stake that moves its own price is told so.
import { expect, it, onTestFinished } from "vitest";
import { Scene } from "../retries/scene.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

it("the shown odds are refused with what the stake gets, and those of the stake are locked", async () => {
  const s = new Scene(await startMemoryNode());
  onTestFinished(() => s.node.close());
  const { id: gameId, path } = await s.game({ odds: "moving" });
  const bet = (odds: number) =>
    s.send(["POST /api/bets", { gameId, outcome: "opt1", stake: 10_000, odds }, "ann"]);
  const shownOdds = (await s.must(`GET ${path}`)).outcomes[0].odds;
  const [gets] = (await s.node.get(`${path}/odds?stake=10000`)).body["odds"] as [number];

  const refusal = await bet(shownOdds);
  expectProblem(refusal, 409, "odds_changed");
  expect(refusal.body).toMatchObject({ currentOdds: gets, shownOdds });
  expect(refusal.body["detail"]).toContain(`A stake of 10000 gets the odds ${gets}`);
  expect(`${String(refusal.body["title"])} ${String(refusal.body["detail"])}`).not.toMatch(/changed|now/);
  expect((await bet(gets)).body).toMatchObject({ bet: { odds: gets } });

  // That bet has moved the odds for everybody.
  const moved = await bet(shownOdds);
  expect([moved.body["shownOdds"], moved.body["detail"]]).toEqual([
    undefined,
    expect.stringMatching(/^The odds are now/),
  ]);
});
