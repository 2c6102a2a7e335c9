// `quorumbook reconcile` for a person at a terminal, and for a script.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AFTER_RESTORE } from "@quorumbook/betting-core/internal";
import { assertNo } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import { OLD, restored } from "../../../packages/node-server/test/reconciliation/restored.ts";
import { workbook } from "../../../packages/sources/test/workbook.ts";
import { runProgram } from "../../../packages/system/test/operator/support/run-program.ts";

async function desk(statement: string | Uint8Array, isRestored = true) {
  const { node, admin, balances } = await restored({ isRestored });
  const home = await mkdtemp(join(tmpdir(), "quorumbook-statement-"));
  onTestFinished(() => rm(home, { recursive: true }));
  await writeFile(join(home, "statement"), statement);
  /** Replaces the statement. `@4` stands for the pay reference of Bob's waiting deposit. */
  const write = (text: string) =>
    writeFile(
      join(home, "statement"),
      text.replaceAll("@4", node.node.services.machine.book.payment(4)!.payReference!),
    );
  const env = {
    XDG_CONFIG_HOME: home,
    QUORUMBOOK_URL: `http://127.0.0.1:${await node.port()}`,
    QUORUMBOOK_TOKEN: await node.token("admin", "admin"),
  };
  /** @param typed the answers of a person at a terminal */
  async function reconcile(flags: string[], ...typed: string[]) {
    const input = Object.assign(new PassThrough(), { isTTY: typed.length > 0 });
    // Each question begins to listen, and gets the next answer.
    input.on(
      "newListener",
      (event) => event === "end" && setImmediate(() => input.write(`${typed.shift()}\n`)),
    );
    const stdin = vi.spyOn(process, "stdin", "get").mockReturnValue(input as never);
    return await runProgram(["reconcile", join(home, "statement"), ...flags], env).finally(() =>
      stdin.mockRestore(),
    );
  }
  const lacksUntil = new Date(
    node.node.services.machine.book.restores().at(-1)?.lacksUntil ?? 0,
  ).toISOString();
  return { reconcile, admin, balances, write, period: ["--period", `2020-01-01..${lacksUntil}`] };
}

it("a terminal shows the effect first, and money moves only after a yes", async () => {
  const { reconcile, balances } = await desk(
    `id,amount,text\nin-2,50.00,\nin-4,20.00,${OLD}-4\npo-5,-80.00,${OLD}-5 id:ann\n`,
  );
  const declined = await reconcile([], "y", "n");
  expect(declined.err).toMatch(/in-4 .* \+20\.00 +to confirm\n.*po-5 .* -80\.00 +to enter\n/);
  expect(declined.err).toMatch(
    /Customers will be credited 20.00, and debited 80.00.\nCustomer id:ann will owe 10.00.\n[^]*Withdrawals will resume./,
  );
  expect([declined.error, balances()]).toMatchObject([
    { message: "cancelled; nothing was changed" },
    [7_000, 5_000],
  ]);
  expect((await reconcile([], "y", "y")).out).toMatch(/now owes 10\.00[^]*Withdrawals are not on hold/);
  assertNo("lost or doubled write", () => expect(balances()).toEqual([-1_000, 7_000]));
});

it("a person who cannot say that a file reaches far enough enters its rows, and keeps the hold", async () => {
  const { reconcile, balances } = await desk(`id,amount,text\nin-2,50.00,\nin-4,20.00,${OLD}-4\n`);
  const { err, out, error } = await reconcile([], "", "y");
  expect(err).toMatch(
    /has no dates[^]*Nothing in the statement shows that it covers[^]*Withdrawals will stay on hold/,
  );
  expect([out, error, balances()]).toEqual([
    expect.stringContaining("Withdrawals wait"),
    expect.objectContaining({ exitCode: 3 }),
    [7_000, 7_000],
  ]);
});

it("a statement that ends too early exits with 3, and says which one is needed", async () => {
  const { reconcile, balances } = await desk(
    `Period: 2026-11-01 - 2026-11-21\nid,amount,text\nin-2,50.00,\nin-4,20.00,${OLD}-4\n`,
  );
  expect([await reconcile([]), balances()]).toMatchObject([
    {
      out: expect.stringMatching(
        /2026-11-22T00:00:00.000Z at most[^]*book a payout after[^]*runs from 20[^]*Withdrawals wait/,
      ),
      error: { exitCode: 3, message: expect.stringContaining("covers the lost time") },
    },
    [7_000, 7_000],
  ]);
  expect((await reconcile(["--accept", "Cannot wait"])).out).toContain("Withdrawals are not on hold");
});

it("a script keeps the hold with a file that shows no period, until it states one", async () => {
  const { reconcile, period } = await desk("id,amount\nin-2,50.00\n");
  expect(await reconcile(["--yes"])).toMatchObject({
    out: expect.stringContaining("Withdrawals wait"),
    error: { exitCode: 3, message: expect.stringMatching(/--period.*--accept/) },
  });
  expect((await reconcile(["--period", "2020-01-01"])).err).toContain("Must be two dates");
  expect(await reconcile(period)).toMatchObject({
    out: expect.stringContaining("not on hold"),
    error: undefined,
  });
});

it("a confirmed deposit without a row is named, and does not change the exit code", async () => {
  const { reconcile } = await desk("Period: 2020-01-01 - 2099-01-01\nid,amount\nin-2,50.00\n", false);
  expect(await reconcile([])).toMatchObject({
    out: expect.stringMatching(/without a row.*: 1\.\n.*\n *1 +deposit +100\.00 +id:ann +in-1 /),
    error: undefined,
  });
});

it("a script is not asked, and names the columns of a workbook in either order", async () => {
  const { reconcile, balances, period } = await desk(
    workbook([
      ["Statement of November"],
      ["Nr", "Total, in all", "Route", "Text"],
      ["in-2", 50, "web", ""],
      ["in-4", 20.5, "web", `${OLD}-4 id:bob`],
      ["po-3", -30, "bank", `${OLD}-3`],
    ]),
  );
  expect((await reconcile([])).error).toMatchObject({
    message: expect.stringContaining("Its columns are Nr, Total"),
  });
  expect((await reconcile(["--column", "Nr=number"])).err).toContain("Choose from: reference, amount");
  const named = ["--column", "reference=Nr", "--column", "Total, in all=amount"];
  expect([await reconcile(named), balances()]).toMatchObject([
    { error: { exitCode: 3, message: expect.stringContaining('--column "Route=MEANING"') } },
    [7_000, 5_000],
  ]);
  expect(await reconcile([...named, "--column", "#3=ignore", ...period, "--json"])).toMatchObject({
    error: undefined,
    err: "",
    json: [{ agreeing: 1, hold: null }],
  });
  assertNo("lost or doubled write", () => expect(balances()).toEqual([7_000, 7_050]));
});

it("a second equal transfer of one day exits with 3, until a file of the whole day has credited it", async () => {
  const { reconcile, balances, write } = await desk("", false);
  const exitCode = async (...flags: string[]) =>
    ((await reconcile(flags)).error as { exitCode: number } | undefined)?.exitCode ?? 0;
  const [header, row] = ["Day,Code,Narrative,Sum\n", "2027-08-14,FPI,@4,20.00\n"];
  await write(header + row);
  const [, kind] = /--incoming (\S+)/.exec((await reconcile([])).out)!;
  expect(await exitCode("--incoming", kind!, "--remembered")).toBe(0);
  expect([await exitCode("--incoming", kind!), await exitCode("--remembered", "--overlaps")]).toEqual([3, 0]);
  await write(header + row + row);
  expect(await exitCode("--remembered", "--overlaps")).toBe(3);
  for (let run = 0; run < 2; run++) expect(await exitCode("--remembered", "--credit", "3", "--yes")).toBe(0);
  expect([await exitCode("--remembered", "--overlaps"), await exitCode("--forget", "--overlaps")]).toEqual([
    0, 3,
  ]);
  assertNo("lost or doubled write", () => expect(balances()).toEqual([7_000, 9_000]));
});

it("a possible repeat in a file with the usual titles exits with 3 too", async () => {
  const { reconcile, balances, write } = await desk("", false);
  await write("Date,Reference,Amount\n2020-08-14,Maksu @4,20.00\n");
  expect([(await reconcile(["--bank"])).out, balances()]).toEqual([
    expect.stringContaining("MAKSU (reference)"),
    [7_000, 5_000],
  ]);
  for (const flags of [[], ["--overlaps"]]) expect((await reconcile(flags)).error).toBeUndefined();
  for (const { error } of [await reconcile([]), await reconcile([], "y"), await reconcile(["--remembered"])])
    expect(error).toMatchObject({ exitCode: 3, message: expect.stringContaining("--overlaps") });
});

it("a trader resumes what the restore has suspended, but not under the emergency stop", async () => {
  const { node } = await restored();
  const id = await node.openGame();
  const { book } = node.node.services.machine;
  const lacks = { completeUntil: book.at - 3_600_000, dropped: [], droppedCount: 0 };
  // Another name, and then its own again, as two restores would give it.
  const names = ["e".repeat(16), book.name!.bookId];
  await Promise.all(
    names.map((bookId) => node.log.submit({ type: "nameBook", actor: "system", bookId, ...lacks } as never)),
  );
  // A person's suspension stays, whatever its words.
  await node.post(`/api/games/${await node.openGame()}/suspend`, { reason: AFTER_RESTORE }, { as: "admin" });
  const env = {
    QUORUMBOOK_URL: `http://127.0.0.1:${await node.port()}`,
    QUORUMBOOK_TOKEN: await node.token("tom", "trader"),
  };
  const resume = () => runProgram(["resume", "--after-restore", "--json"], env);
  expect((await resume()).json).toEqual([{ fixtures: [], games: [id] }]);
  await node.node.services.emergencyStop.pull("Fire");
  expect((await resume()).error).toMatchObject({ exitCode: 3 });
});

it("a row is matched to a deposit that was confirmed by hand", async () => {
  const { reconcile, balances, write, admin } = await desk("", false);
  await admin("payments/4/confirm", { reference: "by hand" });
  await write("Day,Code,Narrative,Sum\n2027-08-14,FPI,@4,20.00\n");
  const [, kind] = /--incoming (\S+)/.exec((await reconcile([])).out)!;
  const run = (...flags: string[]) => reconcile(["--incoming", kind!, "--overlaps", ...flags]);
  expect((await run()).error).toMatchObject({ exitCode: 3 });
  expect((await run("--credit", "2", "--same-as", "1", "--yes")).error).toBeDefined();
  expect((await run("--credit", "2", "--same-as", "4", "--yes")).out).toContain("Matched to payment 4");
  expect([(await run()).error, balances()]).toEqual([undefined, [7_000, 7_000]]);
});
