// A bare book with a cashier and an archive. Reading a file during `apply` fails the test.
import { expect } from "vitest";
import { type Book, createBook, decodeCommand, encodeCommand, restoreBook, SYSTEM } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { MemoryFiles } from "../archive/memory-files.ts";

/** Each test knows which fields its command answers with. */
// oxlint-disable-next-line typescript/no-explicit-any
type Outcome = any;

export const HOUR = 3_600_000;
export const reason = "A test";
export const final = (...score: number[]) => ({ state: "final", score });

export class HoldsDesk {
  book: Book;
  now = Date.parse("2027-03-01T12:00:00Z");
  version: number;
  readonly #files: MemoryFiles;
  #names = 0;

  constructor(book: Book, files: MemoryFiles, version: number) {
    [this.book, this.#files, this.version] = [book, files, version];
  }

  static open(version: number, rules: object = {}): HoldsDesk {
    const files = new MemoryFiles();
    const desk = new HoldsDesk(createBook(undefined, { archive: files }), files, version);
    desk.must("openBook", {
      openingBankroll: 1e10,
      welcomeBalance: 0,
      refuseUnsafePricing: false,
      rules: { payments: "cashier", welcome: { amount: 0, stakeFirst: false }, ...rules },
      version,
    });
    desk.must("fundMultiples", { amount: 1e8, reason });
    return desk;
  }

  /** The same book after a restart, which has none of this one's caches. */
  async copy(): Promise<HoldsDesk> {
    const book = await restoreBook(this.book.snapshot().encode(), { archive: this.#files });
    return Object.assign(new HoldsDesk(book, this.#files, this.version), { now: this.now });
  }

  send(type: string, fields: object = {}): Outcome {
    const command = decodeCommand(encodeCommand({ type, actor: SYSTEM, ...fields } as never));
    stateOf.get(this.book)!.files.clear();
    this.#files.isReadable = false;
    const entry = { index: this.book.index + 1, at: this.now, version: this.version };
    const { outcome } = this.book.apply(command, entry as never);
    this.#files.isReadable = true;
    return outcome;
  }

  must(type: string, fields: object = {}): Outcome {
    const outcome = this.send(type, fields);
    expect(outcome.rejection, type).toBeUndefined();
    return outcome;
  }

  /** @returns the code of the refusal, or "ok" */
  code(type: string, fields: object = {}): string {
    return this.send(type, fields).rejection?.code ?? "ok";
  }

  pass(ms = 0): void {
    this.now += ms;
    do this.must("expire");
    while (this.book.tickDue(this.now as never));
  }

  archive(): void {
    this.pass(32 * 24 * HOUR);
    for (let draft; (draft = this.book.archive.next({ rows: 4 })) !== undefined;)
      this.must("storeSegment", draft.stored({ hash: this.#files.write(draft), node: "a", voters: ["a"] }));
  }

  recall(subject: object): void {
    for (const id of this.book.archive.gamesAtRest(subject as never))
      for (const part of this.book.archive.recall(id)) if (part !== undefined) this.must("recallGame", part);
  }

  name(): string {
    return `name-${++this.#names}`;
  }

  deposit(userId: string, amount: number): void {
    this.must("openAccount", { actor: userId });
    this.must("enterPayment", { userId, kind: "deposit", amount, reference: this.name() });
  }

  /** It begins in an hour, and its first outcome has odds of 4.00. */
  match(): { fixtureId: number; gameId: number; startsAt: number } {
    const [ref, startsAt] = [this.name(), this.now + HOUR];
    const markets = [
      { type: "1x2", pricing: { strategy: "quoted", odds: [40_000, 34_000, 19_000], margin: 1e8 } },
    ];
    const participants = [`${ref} North`, `${ref} South`];
    const { fixtureId, gameIds } = this.must("putFixture", {
      ref,
      competition: "Cup",
      participants,
      startsAt,
      markets,
    });
    return { fixtureId, gameId: gameIds[0], startsAt };
  }

  bet(actor: string, gameId: number, stake: number, outcome = "opt1"): Outcome {
    return this.send("placeBet", { actor, gameId, outcome, stake, odds: 10_100, accept: "any" });
  }

  multiple(actor: string, gameIds: number[], stake: number): Outcome {
    const legs = gameIds.map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 10_100 }));
    return this.send("placeMultiple", { actor, stake, accept: "any", legs });
  }

  /** @returns the id of the request */
  ask(protects: object): number {
    return this.must("askApproval", { actor: "tom", fingerprint: this.name(), request: "{}", protects }).id;
  }

  withdraw(actor: string, amount: number): number {
    return this.must("requestPayment", { actor, kind: "withdrawal", amount }).payment.id;
  }

  claim(paymentId: number): string {
    return this.code("claimPayment", { paymentId, by: "cashier", holder: "key:1" });
  }

  account(userId: string) {
    const { balance, withdrawable, disputed = 0 } = this.book.account(userId as never)!;
    return { balance, withdrawable, disputed };
  }
}
