// @module-tag feature
import { createBook, encodeCommand } from "@quorumbook/betting-core";
import { expect, it } from "vitest";
import { ClosedLater } from "../../src/operator/backup/closed-later.ts";
import { droppedFrom } from "../../src/operator/backup/dropped.ts";

it("the list of what is dropped has the last of each result, and passes over what it cannot read", async () => {
  const facts = (state: string, score: number[]) => ({
    type: "recordFacts",
    fixtureId: 4,
    facts: { state, score },
  });
  const limits = (excludedUntil: number) => ({
    type: "setLimits",
    limits: { deposit: {}, stake: {}, loss: {}, excludedUntil },
  });
  const commands = [
    facts("final", [1, 0]),
    { type: "voidGame", gameId: 2, reason: "Rain" },
    facts("final", [2, 0]),
    { type: "setTerms", userId: "9", stakeMax: 0, reason: "Asked by mail" },
    limits(1_000),
    { ...limits(5), actor: "8" },
    { type: "deposit", amount: 1 },
  ].map((command) => encodeCommand({ actor: "7", ...command } as never));
  async function* later() {
    yield* [...commands, Uint8Array.of(4, 255), undefined].map((command, at) => ({
      index: at + 1,
      at,
      ...(command && { command }),
    }));
  }
  expect((await droppedFrom(createBook(), later())).map((each) => Object.values(each).join(" "))).toEqual([
    "result 1 game 2 void",
    "result 2 fixture 4 final 2-0",
  ]);
});

it("a restore to a time keeps only a stop and a privacy that stand at the backup's end", () => {
  const stop = { at: 60_000, index: 1, reasons: ["Fire"], fixtures: [4], games: [] };
  const put = (ifIndex: number, record?: object) => ({
    type: "putRecord",
    name: "stop",
    ifIndex,
    text: record ? JSON.stringify(record) : "",
  });
  const closedAfter = (...commands: object[]) => {
    const later = new ClosedLater(createBook());
    for (const [at, command] of commands.entries()) later.take(command as never, at + 1, 0);
    return later.closed;
  };
  const kept = { stop: { at: 60_000, reasons: ["Fire"] } };
  expect(closedAfter(put(0, stop))).toEqual(kept);
  expect(closedAfter(put(0, stop), put(1, { ...stop, isEnding: true }))).toEqual({});
  expect(closedAfter(put(0, stop), put(1), put(0, stop))).toEqual(kept);
  // A second pull has overtaken this end.
  expect(closedAfter(put(0, stop), put(1, stop), put(1))).toEqual(kept);
  const [closes, opens] = [true, false].map((membersOnly) => ({ type: "setRules", membersOnly }));
  expect([closedAfter(closes!, { type: "setRules" }), closedAfter(closes!, opens!)]).toEqual([
    { membersOnly: true },
    {},
  ]);
});
