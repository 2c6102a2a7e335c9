import { generateKeyPairSync, sign } from "node:crypto";
import {
  amount,
  betId,
  BOOK_VERSION,
  checkpointBody,
  createBook,
  DEFAULT_PRICING,
  logIndex,
  makeReceipt,
  minorUnits,
  odds,
  type Receipt,
  type RetiredKey,
  signedCheckpoint,
  unixMillis,
  userId,
  verifierKey,
} from "@quorumbook/betting-core";
import { describe, expect, it } from "vitest";
import type { Bet } from "@quorumbook/client";
import { HouseKey } from "../../src/stores/house-key.ts";
import { Receipts } from "../../src/stores/receipts.ts";

const book = createBook({ openingBankroll: minorUnits(1_000_000), version: BOOK_VERSION });
let entries = 0;
const entry = () => ({ index: logIndex(++entries), at: unixMillis(1_700_000_000_000 + entries) });
book.apply(
  {
    type: "createGame",
    actor: userId("admin"),
    question: "Who wins?",
    category: "real",
    outcomes: ["Home", "Away"],
    pricing: DEFAULT_PRICING,
  },
  entry(),
);
const placed = book.apply<"placeBet">(
  {
    type: "placeBet",
    actor: userId("ann"),
    gameId: 1 as never,
    outcome: "opt1",
    stake: amount(1_250),
    odds: odds(15_000),
    accept: "exact",
  },
  entry(),
);
if (placed.outcome.status !== "accepted") throw new Error(`the bet is ${placed.outcome.status}`);
const { bet } = placed.outcome;
const shown = {
  ...bet,
  odds: bet.odds / 10_000,
  placedAt: new Date(bet.placedAt).toISOString(),
} as unknown as Bet;

function house() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const raw = Buffer.from(publicKey.export({ format: "jwk" }).x ?? "", "base64url");
  const key = verifierKey("house", raw);
  const { size } = book.history;
  const body = checkpointBody({ origin: "house", size, root: book.history.root() });
  const note = signedCheckpoint(body, key, sign(null, Buffer.from(body), privateKey));
  const retireFor = (next: string): RetiredKey => ({
    key,
    handover: sign(null, Buffer.from(`quorumbook hands over to\n${next}\n`), privateKey).toString("base64"),
  });
  return { key, retireFor, receipt: makeReceipt(book, betId(1), size, note) as Receipt };
}

function receiptsOf(
  { key, receipt, retired = [] }: { key: string; receipt: Receipt; retired?: RetiredKey[] },
  kept = new Map<string, string>(),
  can = true,
) {
  return new Receipts(
    {
      receipt: async () => ({ ok: true, value: receipt, index: 2 }),
      receiptKey: async () => ({ ok: true, value: { key, retired }, index: 2 }),
    },
    new HouseKey({
      getItem: (name) => kept.get(name) ?? null,
      setItem: (name, value) => void kept.set(name, value),
    }),
    can,
  );
}

describe("the receipt of a bet", () => {
  it("proves the bet if it matches what the page shows", async () => {
    const receipts = receiptsOf(house());
    expect(await receipts.verify(shown)).toMatchObject({ type: "proven", entries: 2 });
    expect(await receipts.verify({ ...shown, odds: 1.51 })).toEqual({ type: "differs" });
    expect(await receipts.verify({ ...shown, stake: 1_251 })).toEqual({ type: "differs" });
  });

  it.each([
    [{ question: "Who wins?", label: "Home" }, false],
    [{ question: undefined, label: undefined }, false],
    [{ question: "Who wins?", label: "Away" }, true],
    [{ question: "Who loses?", label: "Home" }, true],
  ])("names what was picked, and says if the page shows %j instead", async (names, isRenamed) => {
    const picks = [{ question: "Who wins?", label: "Home" }];
    expect(await receiptsOf(house()).verify(shown, [names])).toMatchObject({ picks, isRenamed });
  });

  it("is rejected if its signature does not match", async () => {
    const { key, receipt } = house();
    const tampered = { ...receipt, leafIndex: 0 };
    expect(await receiptsOf({ key, receipt: tampered }).verify(shown)).toEqual({ type: "unproven" });
    expect(await receiptsOf({ key, receipt: house().receipt }).verify(shown)).toEqual({ type: "unproven" });
  });

  it("is rejected if the house's key has changed", async () => {
    const kept = new Map<string, string>();
    expect(await receiptsOf(house(), kept).verify(shown)).toMatchObject({ type: "proven" });
    expect(await receiptsOf(house(), kept).verify(shown)).toEqual({ type: "other-key" });
  });

  it("is proven by a key to which the known one has handed over, and then never by the old one", async () => {
    const [kept, old, next] = [new Map<string, string>(), house(), house()];
    await receiptsOf(old, kept).verify(shown);
    const retired = [old.retireFor(next.key)];
    expect(await receiptsOf({ ...house(), retired }, kept).verify(shown)).toEqual({ type: "other-key" });
    expect(await receiptsOf({ ...next, retired }, kept).verify(shown)).toMatchObject({ type: "proven" });
    expect(await receiptsOf(old, kept).verify(shown)).toEqual({ type: "other-key" });
  });

  it("is not checked without WebCrypto", async () => {
    expect(await receiptsOf(house(), new Map(), false).verify(shown)).toEqual({ type: "insecure" });
  });
});
