// @module-tag compatibility
// With 0.3.0, a start that is corrected after the cash-out of a multiple stops the book, and no restart helps.
import { join } from "node:path";
import type { Balance, Multiple } from "@quorumbook/client";
import { assertNo, expectCrashes, testFetch } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { unpackRelease } from "@quorumbook/test-support/released";
import { expect, onTestFinished, test } from "vitest";
import { PASSWORD, Site } from "../../scripts/released/usage/site.ts";
import { DAY, HOUR, timeIn } from "../../scripts/released/usage/use.ts";

const PATIENT = { timeout: 100_000, interval: 200 };

test("a book that 0.3.0 has stopped at a corrected start goes on without a restore", {
  timeout: 600_000,
}, async () => {
  const site = await Site.open("");
  onTestFinished(() => site.close());
  site.program = join(unpackRelease("0.3.0", join(site.folder, "released")), "main.js");
  const settings = [
    `PORT=${site.port}`,
    "QUORUMBOOK_NODES=1",
    "QUORUMBOOK_FUND=5000000",
    "QUORUMBOOK_RATE_LIMIT=0",
  ];
  site.write("quorumbook.env", [...settings, `QUORUMBOOK_ADMIN="chief:${PASSWORD}"`].join("\n"));
  const released = await site.start();

  const ann = await site.signIn("ann", "register");
  const double = () => site.call<Multiple>("GET /api/multiples/1?consistency=linearizable", ann);
  const firstGrade = async () => (await double()).legs[0]?.picks[0]?.grade ?? "open";
  const balance = async () =>
    (await site.call<Balance>("GET /api/balance?consistency=linearizable", ann)).balance;
  const rows = ["a,Cup,Ants,Bees", "b,Cup,Cats,Dogs"].map((row) => `${row},${timeIn(DAY)},1x2,2 3.4 3.6\n`);
  await site.call(
    "POST /api/fixtures",
    site.admin,
    `ref,competition,home,away,startsAt,type,odds\n${rows.join("")}`,
  );
  await site.call("POST /api/deposits", ann, { amount: 5_000 });
  const legs = [1, 2].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 2 }));
  await site.call("POST /api/multiples", ann, { stake: 1_000, legs });
  await site.call("POST /api/fixtures/1/start", site.admin, { startsAt: timeIn(-HOUR) });
  await expect.poll(firstGrade, PATIENT).toBe("void");
  await site.call("POST /api/multiples/1/cash-out", ann, { price: 1, accept: "any" });
  const [{ payout }, before] = [await double(), await balance()];

  const endExcuse = expectCrashes();
  // The node may stop before it answers, so this request is not repeated.
  await testFetch(`http://127.0.0.1:${site.port}/api/fixtures/1/start`, {
    method: "POST",
    headers: { authorization: `Bearer ${site.admin}`, "content-type": "application/json" },
    body: JSON.stringify({ startsAt: timeIn(DAY) }),
  }).catch(() => undefined);
  await expect
    .poll(() => released.output, PATIENT)
    .toMatch(/entry (\d+) cannot be applied[^]*entry \1 cannot be applied/);
  await site.stop();
  endExcuse();

  site.program = builtProgram("main");
  await site.start();
  const kept = await double();
  assertNo("lost or doubled write", () => expect(kept).toMatchObject({ status: "cashedOut", payout }));
  expect(await firstGrade()).toBe("open");
  await site.call("POST /api/bets", ann, { gameId: 2, outcome: "opt1", stake: 100, odds: 2 });
  const after = await balance();
  assertNo("lost or doubled write", () => expect(after).toBe(before - 100));
  expect(await site.run(["status"])).toContain("the book is at version 4");
});
