import { expect, test } from "vitest";
import { assertNo } from "@quorumbook/test-support";
import { fuzzSockets } from "../fuzz/sockets.ts";

test("a cluster loses nothing under corrupted traffic and junk connections", async () => {
  const tally = await fuzzSockets(1, 300);
  assertNo("lost or doubled write", () => expect(tally).toMatchObject({ lost: 0, doubled: 0 }));
  expect(tally.piecesDamaged).toBeGreaterThan(2);
  expect(tally.acknowledged).toBeGreaterThan(100);
});
