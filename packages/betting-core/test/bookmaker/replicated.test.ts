// @module-tag long
// What only a replicated book has: other nodes, other clocks, other releases and unknown outcomes.
import { readFileSync } from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { RaftError } from "@quorumbook/raft-store";
import { BookMachine } from "../../src/bookmaker/replicated/book-machine.ts";
import { decodeEntry, encodeEntry } from "../../src/bookmaker/replicated/log-entry.ts";
import { BOOK_VERSION, openBookmaker, userId } from "../../src/index.ts";
import { NOON, ODDS } from "./desk.ts";
import { collectWarnings, newCluster } from "./logs.ts";

const DEPOSIT = { customer: "ann", amountCents: 5000 };

describe("a replicated book", { timeout: 120_000 }, () => {
  test("does not resend a call whose outcome is unknown, and stays open", async () => {
    const { open, stores } = await newCluster(1);
    const book = await open(0);
    const submitWith = stores[0]!.submitWith.bind(stores[0]);
    vi.spyOn(stores[0]!, "submitWith").mockImplementationOnce((entry, submitter) =>
      submitWith(entry, {
        ...submitter,
        applied: () => submitter.failed(new RaftError("RAFT_OUTCOME_UNKNOWN", "lost")),
      }),
    );
    await expect(book.deposit(DEPOSIT)).rejects.toMatchObject({ code: "write_failed" });
    expect((await book.account("ann")).balanceCents).toBe(5000);
    const last = book.ask({ text: "Closing?", answers: ["Yes", "No"] });
    await book.close();
    expect((await last).status).toBe("open");
    for (const call of [book.house(), book.deposit(DEPOSIT)])
      await expect(call).rejects.toMatchObject({ code: "book_closed" });
  });

  test("waits for a quorum to open, and serves no read without one", async () => {
    const [{ open, stores }, warnings] = [await newCluster(), collectWarnings()];
    const opening = open(0, {}, { timeoutMs: 500 });
    await expect.poll(() => warnings.join()).toContain("waiting for its cluster");
    await open(1);
    const book = await opening;
    await stores[1]!.close();
    await expect(book.house()).rejects.toMatchObject({ code: "storage_busy" });
  });

  test("is upgraded only once every node supports the version", async () => {
    const { open, stores } = await newCluster();
    const release = (max: number) => ({ machineVersions: { min: 1, max, initial: 7 } });
    const [book] = await Promise.all(
      [BOOK_VERSION, BOOK_VERSION, 7].map((max, at) => open(at, {}, release(max))),
    );
    await expect(book!.upgrade()).rejects.toMatchObject({
      code: "storage_busy",
      cause: { code: "RAFT_VERSION_UNSUPPORTED" },
    });
    await stores[2]!.close({ transfer: true });
    const updated = await open(2);
    await updated.deposit(DEPOSIT);
    expect(await updated.query((core) => core.version)).toBe(7);
    await expect.poll(() => book!.upgrade()).toBe(BOOK_VERSION);
    expect(await updated.query((core) => core.version)).toBe(BOOK_VERSION);
  });

  test("takes its options and its time from the log, whatever a node has", async () => {
    const [{ open }, warnings] = [await newCluster(), collectWarnings()];
    await Promise.all([0, 1].map((at) => open(at, { clock: () => NOON, welcomeCents: 100 })));
    const late = await open(2, { clock: () => NOON + 3_600_000, welcomeCents: 999 });
    const match = await late.offerMatch({ home: "Ajax", away: "PSV", odds: ODDS });
    expect(await late.settle({ match, score: [1, 0] })).toMatchObject({
      status: "settled",
      startsAt: new Date(NOON),
    });
    expect((await late.deposit(DEPOSIT)).balanceCents).toBe(5100);
    expect(warnings).toEqual([expect.stringContaining("welcomeCents: 999 was ignored")]);
  });

  test("that began with a backup tells a node that lacks it what to do", async () => {
    const old = openBookmaker();
    old.deposit(DEPOSIT);
    const [{ open }, from] = [await newCluster(), await old.save()];
    await Promise.all([0, 1].map((at) => open(at, { from })));
    await expect(open(2)).rejects.toThrow('the same bytes in "from"');
    expect((await (await open(2, { from })).account("ann")).balanceCents).toBe(5000);
  });
});

test("a recorded log keeps its bytes, and replays to the same money", () => {
  const golden = JSON.parse(
    readFileSync(new URL("../golden/replicated-log-v1.json", import.meta.url), "utf8"),
  );
  const machine = new BookMachine({}, undefined);
  for (const [at, text] of golden.entries) {
    const command = decodeEntry(Buffer.from(text, "base64"));
    expect(Buffer.from(encodeEntry(command)).toString("base64")).toBe(text);
    machine.apply({ at, command });
  }
  expect([machine.book.account(userId("ann"))!.balance, machine.digest()]).toEqual([
    golden.balance,
    golden.digest,
  ]);
});
