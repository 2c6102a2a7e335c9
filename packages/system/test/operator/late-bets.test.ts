// @module-tag long
import { expect, onTestFinished, test } from "vitest";
import { HOUR, MatchDay } from "../../../node-server/test/support/match-day.ts";
import { startMemoryNode } from "../../../node-server/test/support/memory-node.ts";
import { runProgram } from "./support/run-program.ts";

test("two admins void the single, the leg and the cash-out at a cancelled goal", async () => {
  const node = await startMemoryNode({ beginsAt: Date.now(), secondPerson: ["void"], rules: {} });
  onTestFinished(() => node.close());
  const run = async (line: string, user = "admin", role = "admin") =>
    await runProgram(line.split(" "), {
      QUORUMBOOK_URL: `http://127.0.0.1:${await node.port()}`,
      QUORUMBOOK_TOKEN: await node.token(user, role),
    });
  const day = new MatchDay(node);
  const deal = async (path: string, body: object) => {
    const { status, text } = await node.post(path, { ...body, accept: "any" }, { as: "ann" });
    expect(status, text).toBeLessThan(300);
    await day.pass(15_000);
  };
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason: "A test" });
  const picks = [
    await day.open({ ref: "derby", inPlay: true }),
    await day.open({ participants: ["Ayr", "Bath"], startsAt: day.time(48 * HOUR) }),
  ].map(({ result }) => ({ gameId: result, outcome: "opt1" }));
  const single = { ...picks[0], stake: 100, odds: 1.1 };
  await deal("/api/bets", single);
  await day.pass(HOUR);
  await run("live derby 0-0");
  await run("live derby 1-0");
  await run("resume derby --keep-prices");
  await day.pass(15_000);
  await deal("/api/bets", single);
  await deal("/api/multiples", { stake: 100, legs: picks.map((pick) => ({ picks: [pick], odds: 1.1 })) });
  await deal("/api/bets/1/cash-out", { price: 1, wait: true });
  await run("live derby 0-0");
  await day.pass(15_000);

  const line = "late-bets derby --reversal --yes";
  expect(String((await run(line, "tina", "trader")).error)).toContain("Only admins");
  const asked = String((await run(line)).error);
  const [approval] = /--approval \S+/.exec(asked) ?? [];
  expect(String((await run(line)).error)).toContain("waits in the inbox. Have it approved");
  expect(await run(`${line} ${approval}`, "bob"), asked).toMatchObject({
    error: undefined,
    out: expect.stringContaining("Voided: 1 bets, 1 legs, 1 cash-outs"),
  });
  expect(String((await run(line)).error)).toContain("lists no bets");
});
