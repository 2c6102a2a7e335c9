// Random commands of every type in the command list. Their fields come from each command's own layout, so a new command
// is covered without a line here. Fields with familiar names mostly get values that make sense, so that many are accepted.

import { ByteReader } from "../../src/kernel/base/bytes/byte-reader.ts";
import { COMMANDS } from "../../src/all-features/declared.ts";
import {
  type Book,
  BOOK_VERSION,
  CodecError,
  type Command,
  type CommandType,
  decodeCommand,
  encodeCommand,
} from "../../src/index.ts";
import { DAY, HOUR } from "../fixtures.ts";
import type { Random } from "./random.ts";

export const USERS = ["alice", "bob", "cyd"];
const EDGES = [0, 1, 255, 9_999, 10_000, 10_000_000, 2 ** 31, 2 ** 32 + 1, 1e11, 1e11 + 1, 2 ** 53 - 1];
const TEXTS = [
  "",
  " ",
  "A",
  "B",
  "opt1",
  "1/2",
  "won",
  "__proto__",
  "\ud800",
  "💶".repeat(99),
  "ab".repeat(32),
];

/** Invents what a layout asks for, within the range that the layout names. */
class InventingReader extends ByteReader {
  readonly #random: Random;
  readonly #optionalShare: number;

  constructor(random: Random) {
    super(new Uint8Array(0));
    this.#random = random;
    this.#optionalShare = random.pick([0, 0.1, 0.3, 0.9]);
    this.format = BOOK_VERSION;
  }

  override get done(): boolean {
    return false;
  }

  override peek(): number {
    return this.#random.pick([0, 0xff]);
  }

  override byte(): number {
    return this.#random.below(3);
  }

  override choice(count: number): number {
    return count === 2 ? Number(this.#random.fraction() < this.#optionalShare) : this.#random.below(count);
  }

  override integer(max = Number.MAX_SAFE_INTEGER, min = 0): number {
    const random = this.#random;
    // A small range is the length of a list, or has few edges.
    const value =
      max <= 0xffff || random.below(6) > 0 ? random.pick([0, 1, 1, 2, 2, 2, 3]) : random.pick(EDGES);
    return Math.min(max, Math.max(min, value));
  }

  override text(lengthMax: number, lengthMin = 0): string {
    return this.#random.pick(TEXTS).slice(0, lengthMax).padEnd(lengthMin, "x");
  }
}

/** A command as a log could hold it. Undefined if the codec refuses what was invented. */
export function randomCommand(random: Random, book: Book, type: CommandType): Command | undefined {
  try {
    const invented =
      type === "placeBet"
        ? { gameId: 1, outcome: "", stake: random.pick(EDGES), odds: random.pick(EDGES), accept: "exact" }
        : COMMANDS.declarationOf(type).body.read(new InventingReader(random));
    const key = random.below(2) === 0 ? { key: `key-${random.below(300)}` } : {};
    const command = {
      type,
      actor: random.pick(USERS),
      ...key,
      ...(withSense(random, book, invented) as object),
    };
    return decodeCommand(encodeCommand(command as Command));
  } catch (error) {
    if (error instanceof CodecError) return undefined;
    throw error;
  }
}

function withSense(random: Random, book: Book, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => withSense(random, book, item));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => {
      const sensible = random.below(12) === 0 ? undefined : sensibleValue(random, book, name, field);
      return [name, kindOf(sensible) === kindOf(field) ? sensible : withSense(random, book, field)];
    }),
  );
}

function kindOf(value: unknown): string {
  return Array.isArray(value) ? `list of ${typeof value[0]}` : typeof value;
}

function sensibleValue(random: Random, book: Book, name: string, invented: unknown): unknown {
  const { games, bets } = book.totals();
  /** Mostly one of the newest, which are still open. */
  const recent = (count: number): number =>
    Math.max(1, count - random.below(random.pick([4, 12, count + 1])));
  if (name === "gameId") return recent(games);
  if (name === "betId") return recent(bets);
  if (name === "fixtureId") return recent(Math.ceil(games / 4));
  if (name.endsWith("Id") && typeof invented === "number") return 1 + random.below(6);
  if (/^(?:from|before)$/.test(name)) return book.at - random.pick([HOUR, 400 * DAY]);
  if (/(?:At|By|^until|Until)$/.test(name)) return book.at + random.pick([1, HOUR, DAY]);
  const values: Readonly<Record<string, readonly unknown[]>> = {
    userId: USERS,
    outcome: ["opt1", "opt2", "opt3"],
    winner: ["opt1", "opt2"],
    reason: ["A test"],
    accept: ["any"],
    odds: Array.isArray(invented)
      ? [
          [19_000, 19_000],
          [20_000, 35_000, 40_000],
        ]
      : [10_100, 19_000],
    stake: [100, 1_000, 20_000],
    amount: [100, 1_000_000],
    price: [1],
    margin: [100_000],
    tick: [100],
    validMs: [1_000, 60_000],
    ref: ["match-1", `match-${random.below(1_000)}`],
    participants: [["Arsenal", "Chelsea"]],
    outcomes: [
      ["Red", "Blue"],
      ["Red", "Green", "Blue"],
    ],
    score: [
      [0, 0],
      [2, 1],
    ],
    line: [2, 5, 10],
  };
  return Object.hasOwn(values, name) ? random.pick(values[name]!) : undefined;
}
