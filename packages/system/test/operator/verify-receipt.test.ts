// @module-tag feature
import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  betId,
  BOOK_VERSION,
  checkpointBody,
  createBook,
  makeReceipt,
  signedCheckpoint,
  verifierKey,
} from "@quorumbook/betting-core";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "./support/run-program.ts";

const { publicKey, privateKey } = generateKeyPairSync("ed25519");
const KEY = verifierKey("house", Buffer.from(publicKey.export({ format: "jwk" }).x!, "base64url"));

const book = createBook({ openingBankroll: 1e9, version: BOOK_VERSION } as never);
const markets = [{ type: "drawNoBet", pricing: { odds: [19_000, 19_000] } }];
const legs = [1, 2].map((gameId) => ({ picks: [{ gameId, outcome: "opt2" }], odds: 19_000 }));
for (const command of [
  {
    type: "putFixture",
    ref: "a",
    competition: "Cup",
    participants: ["East", "West"],
    startsAt: 9e6,
    markets,
  },
  {
    type: "putFixture",
    ref: "b",
    competition: "Cup",
    participants: ["North", "South"],
    startsAt: 9e6,
    markets,
  },
  { type: "placeBet", gameId: 1, outcome: "opt1", stake: 1000, odds: 19_000, accept: "any" },
  { type: "fundMultiples", amount: 1e8, reason: "A test" },
  { type: "placeMultiple", stake: 100, legs, accept: "any" },
]) {
  book.apply({ actor: "7", ...command } as never, { index: book.index + 1, at: 1000 } as never);
}
const { size } = book.history;
const body = checkpointBody({ origin: "house", size, root: book.history.root() });
const note = signedCheckpoint(body, KEY, sign(null, Buffer.from(body), privateKey));
const receipt = makeReceipt(book, betId(1), size, note)!;

async function verify(saved: unknown, more: string[] = [], env = {}): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-receipt-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "bet.json");
  writeFileSync(file, typeof saved === "string" ? saved : JSON.stringify(saved));
  const { out, error } = await runProgram(["verify-receipt", file, "--key", KEY, ...more], {
    XDG_CONFIG_HOME: folder,
    ...env,
  });
  if (error !== undefined) throw error;
  return out;
}

it("verify-receipt shows what the receipt proves, and not what its file claims", async () => {
  expect(await verify({ bet: { label: "West" }, receipt })).toBe(
    [
      `Valid: it is among the ${size} entries that house has signed.`,
      "Bet 1: 1000 at 1.9, to pay 1900. Amounts are in minor units.",
      "User 7 placed it at 1970-01-01T00:00:01.000Z.",
      "  game 1: East (East – West: Draw no bet; East | West)\n",
    ].join("\n"),
  );
  expect(await verify(book.multiples.receipt(1, size, note))).toMatch(
    /Accumulator 1: 100 a line at 1.9, 1.9[^]*: West .*\n.*: South /,
  );
  expect(await verify({ ...receipt, names: undefined })).toMatch(/game 1: opt1\nThis receipt has no names/);
  expect(JSON.parse(await verify(`\uFEFF${JSON.stringify(receipt)}`, ["--json"])).picks[0].label).toBe(
    "East",
  );
});

it.each([
  [
    { ...receipt, names: book.multiples.receipt(1, size, note)?.names },
    /or its names are not in the history/,
  ],
  [{}, /cannot be read/],
  ["<html>", /is not the JSON of a receipt/],
  ["null", /is not the JSON of a receipt/],
])("it refuses a file that proves nothing (%#)", async (saved, message) => {
  await expect(verify(saved)).rejects.toMatchObject({
    message: expect.stringMatching(message),
    exitCode: 65,
  });
});

it("with --book, it signs in to a private book, and sends an open one no token", async () => {
  let isPrivate = true;
  const tokens: unknown[] = [];
  await using server = createServer(({ headers: { authorization } }, response) => {
    tokens.push(authorization);
    const isRefused = isPrivate && authorization !== "Bearer good";
    response
      .writeHead(isRefused ? 401 : 200)
      .end(JSON.stringify(isRefused ? { detail: "Sign in." } : { key: KEY }));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const ask = (env = {}) =>
    verify(receipt, ["--book", `http://127.0.0.1:${(server.address() as AddressInfo).port}`], env);
  await expect(ask()).rejects.toThrow("you are not signed in");
  await expect(ask({ QUORUMBOOK_TOKEN: "old" })).rejects.toThrow("has refused /api/receipt-key: Sign in.");
  expect(await ask({ QUORUMBOOK_TOKEN: "good" })).toMatch(/^Valid/);
  isPrivate = false;
  expect(await ask({ QUORUMBOOK_TOKEN: "good" })).toMatch(/^Valid/);
  expect(tokens.at(-1)).toBeUndefined();
});
