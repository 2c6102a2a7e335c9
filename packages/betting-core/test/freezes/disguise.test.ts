// @module-tag long
// A disguised book has no text of the real one, and decides the next command in the same way.

import { expect, test } from "vitest";
import { ByteReader } from "../../src/kernel/base/bytes/byte-reader.ts";
import { COMMAND_TYPES, COMMANDS } from "../../src/all-features/declared.ts";
import {
  type Book,
  BOOK_VERSION,
  checkBook,
  type Command,
  createBook,
  decodeLogged,
  restoreBook,
} from "../../src/index.ts";
import { disguise, encodeCommand } from "../../src/internal/index.ts";
import { internals } from "../../src/invariants.ts";
import { answerOf, command } from "../contract/desk.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { applyLogged, type Logged, playedLog } from "./played-log.ts";

const CANARY = "zq";
const SECRET = "5a".repeat(32);
/** The rules refuse these fields if they have a canary. */
const FORMAL =
  /^(?:code|colours|secret|seed|commitments|bookId|lastingId|grades?|outcome|winners?|\w+Hash|plan|text|bets)$/;

test("a canary in every text of every command is gone from the disguised command", async () => {
  class Canaries extends ByteReader {
    override format = BOOK_VERSION;
    override byte = () => 1;
    override peek = () => 0xff;
    override integer = () => 1;
    override choice = (count: number) => Number(count === 2);
    override text = (lengthMax: number) => `${CANARY}@example.org`.slice(0, lengthMax);
  }
  for (const type of COMMAND_TYPES) {
    // Its layout reads a verdict, in which a list of winners excludes a winner.
    const body = /^(?:placeBet|(?:re)?settleGame)$/.test(type)
      ? { outcome: CANARY, winner: CANARY, winners: [CANARY], previewHash: CANARY, reason: CANARY }
      : COMMANDS.declarationOf(type as "deposit").body.read(new Canaries(new Uint8Array(1)));
    const sent = { type, actor: CANARY, key: CANARY, ...body } as Command;
    expect(JSON.stringify((await disguise(createBook(), sent)).command), type).not.toContain(CANARY);
  }
});

test("the disguise of a random life has no canary, and answers each kind of command alike", {
  timeout: PATIENCE_MS,
}, async () => {
  const met = new Set<string>();
  for (let life = 1; life <= budget(1, 20, 1); life++) {
    const book = createBook();
    for (const played of await playedLog(life, budget(300, 700, 100))) {
      const logged = withCanaries(played);
      const before = book.snapshot();
      const applied = applyLogged(book, logged);
      const sent = decodeLogged(logged.bytes);
      const kind = `${sent.type} ${answerOf(applied)}`;
      // The book knows a repeat by a hash of the real user and key.
      if (met.has(kind) || applied.replayed || /idempotency|key_| archived$/.test(kind)) continue;
      met.add(kind);
      const copy = await disguise(await restoreBook(before.encode()), sent);
      const chunks = [...(await Array.fromAsync(copy.snapshot.encode())), encodeCommand(copy.command)];
      expect(textOf(chunks), kind).not.toMatch(new RegExp(`${CANARY.repeat(4)}|${SECRET}`, "i"));
      const other = await restoreBook(chunks.slice(0, -1));
      const answer = answerOf(applyLogged(other, { bytes: encodeCommand(copy.command), at: logged.at }));
      expect.soft(`${sent.type} ${answer}`, `life ${life}, entry ${book.index}`).toBe(kind);
      expect.soft(other.totals(), kind).toEqual(book.totals());
      checkBook(other);
    }
    expect(textOf(await Array.fromAsync(book.snapshot().encode()))).toContain(CANARY.repeat(4));
  }
  expect(met.size).toBeGreaterThan(15);
});

test("the hash of a payment's reference is that of its alias", async () => {
  const book = createBook({ openingBankroll: 1_000, version: BOOK_VERSION } as never);
  const { references } = internals(book);
  references.add("4711", 1);
  references.add("4712", 2);
  const copy = await disguise(book, command("confirmPayment", { paymentId: 3, reference: "4711" }));
  const found = (other: Book, reference: string) => internals(other).references.find(reference);
  const other = await restoreBook(copy.snapshot.encode());
  const { reference } = copy.command as { reference: string };
  expect([reference, "4711", "4712"].map((each) => found(other, each))).toEqual([1, 0, 0]);
});

/** Appends a canary to each text that the command's layout takes in any form. */
function withCanaries({ bytes, at }: Logged): Logged {
  const sent = decodeLogged(bytes);
  if (!("actor" in sent)) return { bytes, at };
  const planted = (text: string, field: string): string => {
    if (text === "" || text === "system" || FORMAL.test(field)) return text;
    return text + CANARY.repeat(4);
  };
  const texts = new Set<string>();
  class Noting extends ByteReader {
    override text(most: number, least?: number): string {
      const text = super.text(most, least);
      if (text.length + 8 <= most) texts.add(text);
      return text;
    }
  }
  const from = new Noting(bytes);
  from.format = from.byte();
  from.byte();
  from.text(128);
  from.optionalText(64);
  if (sent.type !== "placeBet") COMMANDS.declarationOf(sent.type).body.read(from);
  const plant = (value: unknown, field: string): unknown => {
    if (typeof value === "string")
      return texts.has(value) && field !== "type" ? planted(value, field) : value;
    if (Array.isArray(value)) return value.map((item) => plant(item, field));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, plant(each, name)]));
  };
  try {
    const changed = encodeCommand(plant(sent, "") as Command);
    decodeLogged(changed);
    return { bytes: changed, at };
  } catch {
    // A text of this command is also a word of one of its lists.
    return { bytes, at };
  }
}

function textOf(chunks: readonly Uint8Array[]): string {
  return Buffer.concat(chunks).toString("latin1");
}
