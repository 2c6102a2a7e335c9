// The laws of a `BookStorage`, as a test that needs no test runner.

import { isRecord, wrong } from "../../kernel/base/arguments.ts";
import { BYTES_MAX } from "../record-sizes.ts";
import type { BookStorage } from "./book-storage.ts";

import * as read from "../readers.ts";

/**
 * Tests your storage, and rejects with the first law that it breaks. It writes records of 8 MiB, as a large book does.
 * It cannot tell whether a write would survive a power cut.
 *
 * @param open connects to a storage that is empty at the start and is only for this test. It is called twice, as by two processes
 * @param options with `shared: true`, it also tests what a shared book needs: `read(after)`, a late `replace`, and, if there is a
 * `lock`, all calls inside it
 */
export function checkBookStorage(
  open: () => BookStorage | Promise<BookStorage>,
  options: { readonly shared?: boolean },
): Promise<void>;
/** Tests a storage for a book that one process runs, and rejects with the first law that it breaks. */
export function checkBookStorage(open: () => BookStorage | Promise<BookStorage>): Promise<void>;
export async function checkBookStorage(
  open: () => BookStorage | Promise<BookStorage>,
  options?: unknown,
): Promise<void> {
  if (typeof open !== "function")
    throw wrong("The argument of checkBookStorage", "a function that connects to the storage", open);
  // A program may use this function as a callback, so other arguments are ignored.
  const shared = read.flag(isRecord(options) ? options["shared"] : undefined, "checkBookStorage: shared");
  const [one, other] = [await open(), await open()];
  const stored = new Map<number, Uint8Array>();
  const expectRecords = async (law: string, readers = [one, other]): Promise<void> => {
    for (const storage of readers) {
      const records = [...(await storage.read())];
      const numbers = records.map(({ number }) => number);
      demand(
        JSON.stringify(numbers) === JSON.stringify([...stored.keys()]),
        `${law}. read gave the numbers ${JSON.stringify(numbers)}, and not ${JSON.stringify([...stored.keys()])}`,
      );
      for (const { number, bytes } of records) {
        demand(
          areSame(bytes, stored.get(number)!),
          `${law}. read must give the bytes of record ${number} unchanged, as a Uint8Array`,
        );
      }
    }
  };
  const append = async (
    storage: BookStorage,
    number: number,
    wanted: boolean,
    law: string,
    length = 300,
  ): Promise<void> => {
    const bytes = sample(number + (wanted ? 0 : 100), length);
    const answer: unknown = await storage.append(number, bytes);
    demand(answer === wanted, `${law}. append(${number}) must return ${wanted}, and not ${String(answer)}`);
    if (wanted) stored.set(number, bytes);
  };

  await expectRecords("The storage must be empty at the start");
  // Eleven records show whether the numbers are sorted as text.
  for (let number = 1; number <= 11; number++)
    await append(number % 2 === 0 ? other : one, number, true, "The next number must be taken");
  await expectRecords("Every connection must read all records in order");
  await append(other, 11, false, "A number that is taken must be refused");
  await append(other, 13, false, "A number that leaves a gap must be refused");
  await expectRecords("A refused record must change nothing");

  const rivals = [sample(1, 20), sample(2, 20)] as const;
  const answers = await Promise.all([one.append(12, rivals[0]), other.append(12, rivals[1])]);
  demand(
    answers[0] !== answers[1],
    "Of two writers with the same number at the same time, exactly one must get true",
  );
  stored.set(12, rivals[answers[0] ? 0 : 1]);
  await expectRecords("The writer that got true must have its record stored");

  const replace = async (
    storage: BookStorage,
    number: number,
    bytes: Uint8Array<ArrayBuffer>,
  ): Promise<void> => {
    await storage.replace(number, bytes);
    stored.set(number, bytes);
    for (const lower of stored.keys()) if (lower < number) stored.delete(lower);
  };
  await replace(one, 11, sample(3, 500));
  await expectRecords("replace must change one record, delete the lower ones and keep the higher ones");
  await append(
    other,
    5,
    false,
    "A writer that has fallen behind must be refused, also where replace has deleted its number",
  );
  await append(other, 13, true, "The next number must be taken after replace");
  await expectRecords("Records must follow a snapshot");

  const highest = (): number => Math.max(...stored.keys());
  /** The calls of both kinds of snapshot. A large one is appended in parts, of which the first is then written again. */
  const compact = async (law: string, nest: Nest): Promise<void> => {
    const first = highest() + 1;
    await attempt(law, () =>
      nest(one, async () => {
        await append(one, first, true, law, BYTES_MAX.record);
        await append(one, first + 1, true, law);
        await replace(one, first, stored.get(first)!.slice());
      }),
    );
    await expectRecords(law, [other]);
    await attempt(law, () => nest(other, () => replace(other, first + 1, sample(6, BYTES_MAX.record))));
    await expectRecords(law, [one]);
    // The further checks need not read that much again.
    await attempt(law, () => nest(one, () => replace(one, first + 1, sample(7, 500))));
  };
  const large = `A record of ${BYTES_MAX.record} bytes must be stored`;
  await compact(large, (_storage, work) => work());
  if (!shared) return;

  const expectAfter = async (after: number, wanted: readonly number[], law: string): Promise<void> => {
    const numbers = JSON.stringify(Array.from(await other.read(after), ({ number }) => number));
    demand(
      numbers === JSON.stringify(wanted),
      `${law}. read(${after}) gave the numbers ${numbers}, and not ${JSON.stringify(wanted)}`,
    );
  };
  await append(other, 16, true, "The next number must be taken after replace");
  await expectAfter(15, [16], "read(after) must return only the higher records");
  await expectAfter(16, [], "read(after) must return nothing after the highest record");
  await expectAfter(5, [15, 16], "read(after) must also work after a number that is deleted");
  await expectAfter(0, [15, 16], "read(0) must return all records");
  if (one.lock !== undefined) {
    await checkLock(one, other, 16);
    for (const number of [17, 18, 19]) stored.set(number, sample(5, 20));
    const law = "read, append and replace must work inside lock, where a shared book calls them";
    await compact(law, (storage, work) =>
      storage.lock!(async () => {
        await storage.read(highest() - 1);
        await work();
      }),
    );
  }
  await one.replace(7, sample(4, 20));
  await expectAfter(
    7,
    [...stored.keys()],
    "replace of a number that is deleted must keep the higher records",
  );
  await append(other, 8, false, "A number below the highest must be refused after a late replace");
}

/** Runs `work` as the book would for this storage: as it is, or inside `lock`. */
type Nest = (storage: BookStorage, work: () => Promise<void>) => Promise<unknown>;

/** A driver's own error does not say what was asked of the storage. */
async function attempt(law: string, work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : String(cause);
    throw message.startsWith(law)
      ? cause
      : new Error(`${law}. The storage has thrown: ${message}`, { cause });
  }
}

async function checkLock(one: BookStorage, other: BookStorage, highest: number): Promise<void> {
  let holders = 0;
  const write = async (storage: BookStorage): Promise<void> => {
    let runs = 0;
    await storage.lock!(async () => {
      demand(++holders === 1, "lock must not run the work of two connections at once");
      const number = (await storage.read(highest)).at(-1)?.number ?? highest;
      demand(
        await storage.append(number + 1, sample(5, 20)),
        "The holder of the lock must see all earlier writes",
      );
      holders--;
      runs++;
    });
    demand(runs === 1, "lock must run its work once, and resolve only after it");
  };
  await Promise.all([write(one), write(other)]);
  const failure = new Error("The work has failed");
  const result: unknown = await one.lock!(() => Promise.reject(failure)).catch((error: unknown) => error);
  demand(result === failure, "lock must reject with the error of its work");
  // This waits for ever if the failure has not released the lock.
  await write(other);
  demand(
    (await one.read(highest)).length === 3,
    "What is written under the lock must be stored when lock resolves",
  );
}

/** Bytes with every value, so that a storage which takes them for text changes some. */
function sample(seed: number, length: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(length);
  for (let at = 0; at < length; at++) bytes[at] = at * 7 + (at >> 8) + seed;
  return bytes;
}

function areSame(bytes: unknown, wanted: Uint8Array): boolean {
  if (!(bytes instanceof Uint8Array) || bytes.length !== wanted.length) return false;
  for (let at = 0; at < wanted.length; at++) if (bytes[at] !== wanted[at]) return false;
  return true;
}

function demand(holds: boolean, law: string): void {
  if (!holds) throw new Error(`${law}.`);
}
