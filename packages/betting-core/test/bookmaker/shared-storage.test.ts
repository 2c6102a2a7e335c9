// @module-tag long
// Three instances take bets on one storage. fast-check chooses the bets, the faults and the order of all steps of the storage.
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { beforeEach, expect, test } from "vitest";
import { BYTES_MAX } from "../../src/bookmaker/record-sizes.ts";
import {
  type BookStorage,
  BookStorageError,
  openBookmaker,
  openStoredBookmaker,
  type StoredBookmaker,
} from "../../src/index.ts";
import { collectWarnings, type Records, storageIn } from "./logs.ts";

const original = openBookmaker({ welcomeCents: 10_000 });
const question = original.ask({ text: "Will it rain?", answers: ["Yes", "No"], odds: "moving" });
const from = await original.save();

beforeEach(() => {
  const before = { ...BYTES_MAX };
  return () => void Object.assign(BYTES_MAX, before);
});

const anyRun = fc.record({
  bets: fc.array(
    fc.record({ instance: fc.nat(2), pick: fc.constantFrom("Yes", "No"), follows: fc.boolean() }),
    {
      minLength: 3,
      maxLength: 10,
    },
  ),
  /** What happens at the first, second and later write of the storage. */
  faults: fc.array(
    fc.constantFrom("none", "none", "none", "lost request", "lost response", "late write", "crash"),
    { maxLength: 40, size: "max" },
  ),
  parts: fc.constantFrom("none", "snapshots", "snapshots and entries"),
});
type Run = typeof anyRun extends fc.Arbitrary<infer Value> ? Value : never;

test.each(["no lock", "a lock", "a lock that expires"])(
  "with %s, each bet counts once, no read is stale, and all instances agree with a replay",
  async (lock) => {
    const warnings = collectWarnings();
    let compacted = 0;
    const property = fc.property(anyRun, fc.scheduler(), async (run, scheduler) => {
      const records: Records = [];
      const { books, tickets, shown } = await scheduler.waitFor(play(run, lock, records, scheduler));
      await scheduler.waitIdle();
      const replay = await openStoredBookmaker({ storage: storageIn(records) });
      const stored = (await replay.betsOn({ question })).map(termsOf);
      expect(stored.toSorted()).toEqual(tickets.toSorted());
      expect(stored).toEqual(expect.arrayContaining(shown));
      const digest = await replay.query((core) => core.digest());
      for (const book of books)
        expect(await scheduler.waitFor(book.query((core) => core.digest()))).toBe(digest);
      if (records[0]!.number > 1) compacted++;
    });
    await fc.assert(property, { seed: 1, numRuns: budget(25, 2000, 10) });
    expect(compacted).toBeGreaterThan(0);
    expect(warnings.join()).not.toContain("has lost writes");
  },
);

async function play({ bets, faults, parts }: Run, lock: string, records: Records, scheduler: fc.Scheduler) {
  BYTES_MAX.record = parts === "none" ? 8 << 20 : Math.ceil(from.length / 2);
  const plain = storageIn(records);
  const delay = () => scheduler.schedule(Promise.resolve());
  const left = [...faults];
  let released: Promise<unknown> = Promise.resolve();

  function connect(onCrash: () => void): BookStorage {
    let hasCrashed = false;
    async function step<Result>(work: () => Result, fault = "none"): Promise<Result> {
      await delay();
      if (hasCrashed || fault === "lost request") throw new Error("Not connected");
      if (fault === "late write") {
        void delay().then(delay).then(work);
        throw new Error("Timed out");
      }
      const result = work();
      await delay();
      if (fault === "crash") {
        hasCrashed = true;
        onCrash();
      }
      if (fault !== "none") throw new Error("No response");
      return result;
    }
    return {
      read: (after = 0) => step(() => records.filter(({ number }) => number > after)),
      append: (number, bytes) => step(() => plain.append(number, bytes) as boolean, left.shift()),
      replace: (number, bytes) => step(() => plain.replace(number, bytes), left.shift()),
      ...(lock !== "no lock" && {
        lock(work) {
          const working = released.then(delay).then(work);
          const ended = working.catch(() => undefined);
          released = lock === "a lock" ? ended : Promise.race([ended, released.then(delay).then(delay)]);
          return working;
        },
      }),
    };
  }

  /** The bets that any read or listener has seen. */
  const shown: string[] = [];
  const open = (instance: number): Promise<StoredBookmaker> =>
    retried(async () => {
      let isOpen = false;
      const storage = connect(() => void (isOpen && (instances[instance] = open(instance))));
      const book = await openStoredBookmaker({ storage, from, shared: true });
      isOpen = true;
      const heard = new Set<string>();
      book.subscribe((event) => {
        if (event.type !== "bet") return;
        shown.push(heard.has(event.bet.id) ? "a repeated event" : termsOf(event.bet));
        heard.add(event.bet.id);
      });
      return book;
    });
  const instances = [0, 1, 2].map(open);
  /** Like a load balancer, it sends each retry to the next instance. */
  const call = <Result>(first: number, use: (book: StoredBookmaker) => Promise<Result>) =>
    retried(async (attempt) => use(await instances[(first + attempt) % 3]!));

  const tickets: string[] = [];
  const customers: Promise<void>[] = [];
  for (const [at, { instance, pick, follows }] of bets.entries()) {
    const earlier = follows ? customers.at(-1) : undefined;
    const customer = async (): Promise<void> => {
      await earlier;
      await delay();
      const order = { customer: `customer ${at}`, question, pick, stakeCents: 100 + at, key: "first" };
      const [ticket] = await call(instance, (book) =>
        Promise.all([book.bet(order), ...filler(book, parts === "snapshots and entries" || at % 2 === 0)]),
      );
      tickets.push(termsOf(ticket));
      const acknowledged = [...tickets];
      const seen = (await call(instance + 1, (book) => book.betsOn({ question }))).map(termsOf);
      expect(seen).toEqual(expect.arrayContaining(acknowledged));
      shown.push(...seen);
    };
    customers.push(customer());
  }
  await Promise.all(customers);
  // No fault may follow, so that the final reads succeed.
  left.length = 0;
  await call(0, (book) => book.season());
  for (let steps = 0; steps < 20; steps++) await delay();
  return { books: await Promise.all(instances), tickets, shown };
}

/** Refusals that leave the book as it is, but make a record large and a snapshot due. */
function filler(book: StoredBookmaker, isLarge: boolean): Promise<unknown>[] {
  const command = { type: "voidGame", actor: "system", gameId: 99, reason: "-".repeat(500) } as never;
  return Array.from({ length: isLarge ? 70 : 0 }, () => book.apply(command).catch(() => undefined));
}

async function retried<Result>(work: (attempt: number) => Promise<Result>): Promise<Result> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await work(attempt);
    } catch (error) {
      // Only an injected fault may make the storage unreadable.
      const isExpected =
        error instanceof BookStorageError &&
        (error.code !== "storage_unreadable" || error.message.includes("Not connected"));
      if (!isExpected || attempt === 100) throw error;
    }
  }
}

function termsOf({ id, customer, stakeCents, picks }: Awaited<ReturnType<StoredBookmaker["bet"]>>): string {
  return `${id} ${customer} ${stakeCents} on ${picks[0]!.pick} at ${picks[0]!.odds}`;
}
