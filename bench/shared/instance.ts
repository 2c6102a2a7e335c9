// One instance of the bench `shared`, with its callers.
import { type BookStorage, BookStorageError, openStoredBookmaker } from "@quorumbook/betting-core";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import { Pool } from "pg";
import { childOptions } from "../lib/child.ts";

/** Each caller places one bet, or keeps betting for that time. Without callers, the instance only catches up. */
export interface Request {
  readonly callers: number;
  readonly locks: boolean;
  readonly milliseconds?: number;
}

/** `cpuUs` counts from the start of the process, and the others from the request. */
export type Counts = Record<"bets" | "reloads" | "busy" | "cpuUs", number>;

const postgres = await postgresStorage(
  new Pool({ connectionString: (childOptions() as { url: string }).url }),
);
let counts = { bets: 0, reloads: 0, busy: 0 };
let locks = true;
const storage: BookStorage = {
  ...postgres,
  async read(after) {
    const records = await postgres.read(after);
    // A snapshot begins with the format 1 and the kind 0, and its first part with the format 2 and the place 0.
    if (records.some(({ bytes }) => bytes[1] === 0)) counts.reloads++;
    return records;
  },
  lock: (work) => (locks ? postgres.lock(work) : work()),
};
const before = process.cpuUsage();
const book = await openStoredBookmaker({ storage, shared: true });
const opening = process.cpuUsage(before);

let placed = 0;
async function bet(): Promise<void> {
  const [customer, pick] = [`customer ${++placed % 2000}`, placed % 2 ? "Yes" : "No"];
  try {
    await book.bet({
      customer,
      question: "question-1",
      pick,
      stakeCents: 100,
      key: `${process.pid}-${placed}`,
    });
    counts.bets++;
  } catch (error) {
    if (!(error instanceof BookStorageError) || error.code !== "storage_busy") throw error;
    counts.busy++;
  }
}

async function serve({ callers, milliseconds = 0, ...request }: Request): Promise<void> {
  ({ locks } = request);
  counts = { bets: 0, reloads: 0, busy: 0 };
  const end = performance.now() + milliseconds;
  if (callers === 0) await book.season();
  await Promise.all(
    Array.from({ length: callers }, async () => {
      do await bet();
      while (performance.now() < end);
    }),
  );
  const { user, system } = process.cpuUsage();
  process.send?.({ ...counts, cpuUs: user + system } satisfies Counts);
}

process.on("message", (request: Request) => void serve(request));
process.send?.((opening.user + opening.system) / 1000);
