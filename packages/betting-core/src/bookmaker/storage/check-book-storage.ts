// The laws of a `BookStorage`, as a test that needs no test runner.

import { isRecord, wrong } from "../../kernel/base/arguments.ts";
import type { BookStorage } from "./book-storage.ts";

import * as read from "../readers.ts";

/** A snapshot is larger than what some columns hold. */
const LARGE = 1 << 20;

/**
 * Tests your storage, and rejects with the first law that it breaks. It cannot tell whether a write would survive a power cut.
 *
 * @param open connects to a storage that is empty at the start and is only for this test. It is called twice, as by two processes
 * @param options with `shared: true`, it also tests what a shared book needs: `read(after)`, a late `replace`, and `lock` if there is one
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
  const expectRecords = async (law: string): Promise<void> => {
    for (const storage of [one, other]) {
      const records = [...(await storage.read())];
      const numbers = records.map(({ number }) => number);
      demand(
        JSON.stringify(numbers) === JSON.stringify([...stored.keys()]),
        `${law}. read gave the numbers ${JSON.stringify(numbers)}, and not ${JSON.stringify([...stored.keys()])}`,
      );
      for (const { number, bytes } of records) {
        const wanted = stored.get(number)!;
        const isSame =
          bytes instanceof Uint8Array &&
          bytes.length === wanted.length &&
          bytes.every((byte, at) => byte === wanted[at]);
        demand(isSame, `${law}. read must give the bytes of record ${number} unchanged, as a Uint8Array`);
      }
    }
  };
  const append = async (
    storage: BookStorage,
    number: number,
    wanted: boolean,
    law: string,
  ): Promise<void> => {
    const bytes = sample(number + (wanted ? 0 : 100), 300);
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

  stored.set(11, sample(3, LARGE));
  await one.replace(11, sample(3, LARGE));
  for (let number = 1; number < 11; number++) stored.delete(number);
  await expectRecords("replace must change one record, delete the lower ones and keep the higher ones");
  await append(
    other,
    5,
    false,
    "A writer that has fallen behind must be refused, also where replace has deleted its number",
  );
  await append(other, 13, true, "The next number must be taken after replace");
  await expectRecords("Records must follow a snapshot");
  if (!shared) return;

  const expectAfter = async (after: number, wanted: readonly number[], law: string): Promise<void> => {
    const numbers = JSON.stringify(Array.from(await other.read(after), ({ number }) => number));
    demand(
      numbers === JSON.stringify(wanted),
      `${law}. read(${after}) gave the numbers ${numbers}, and not ${JSON.stringify(wanted)}`,
    );
  };
  await expectAfter(11, [12, 13], "read(after) must return only the higher records");
  await expectAfter(13, [], "read(after) must return nothing after the highest record");
  await expectAfter(5, [11, 12, 13], "read(after) must also work after a number that is deleted");
  await one.replace(7, sample(4, 20));
  await expectAfter(7, [11, 12, 13], "replace of a number that is deleted must keep the higher records");
  await append(other, 8, false, "A number below the highest must be refused after a late replace");
  if (one.lock !== undefined) await checkLock(one, other, 13);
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
  return new Uint8Array(length).map((_, at) => at * 7 + seed);
}

function demand(holds: boolean, law: string): void {
  if (!holds) throw new Error(`${law}.`);
}
