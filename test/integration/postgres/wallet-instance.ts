// One instance of an app with a wallet, which the test calls over IPC. Now and then it dies right before or after a statement,
// or, if it must survive, loses its connection.
import { openStoredBookmaker, type Ticket } from "@quorumbook/betting-core";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import { Client, Pool } from "pg";
import { useSmallRecords } from "../../../packages/betting-core/test/bookmaker/small-records.ts";
import { Random } from "../../../packages/betting-core/test/support/random.ts";

/** A result, or the fields of an error. */
export interface Response {
  readonly value?: Ticket;
  readonly name?: string;
  readonly code?: string;
  readonly message?: string;
}

useSmallRecords();

const { DATABASE_URL, POOL_SIZE, SEED, SURVIVES } = process.env;
const wallet = { table: "users", id: "id", coins: "coins" };
const pool = new Pool({ connectionString: DATABASE_URL, max: Number(POOL_SIZE) });
const book = await postgresStorage(pool, { schema: "quorumbook", wallet })
  .then((storage) =>
    openStoredBookmaker({ storage, shared: true, bankrollCents: 1e12, marketRiskCents: 1e8 }),
  )
  // It cannot start while the database is down, and the test then starts another.
  .catch((error: Error) => (error.name === "BookStorageError" ? process.exit(3) : Promise.reject(error)));

const random = new Random(Number(SEED));
const query = Reflect.get(Client.prototype, "query") as (...given: unknown[]) => unknown;
Reflect.set(Client.prototype, "query", function (this: Client, ...given: unknown[]) {
  const dies = SURVIVES !== "true" && random.below(given[0] === "commit" ? 80 : 800) === 0;
  if (dies && random.below(2) === 0) process.kill(process.pid, "SIGKILL");
  const result = query.apply(this, given);
  if (dies) process.kill(process.pid, "SIGKILL");
  // The commit is on its way, and its response is lost.
  if (SURVIVES === "true" && given[0] === "commit" && random.below(15) === 0)
    this.connection.stream.end(() => this.connection.stream.destroy());
  return result;
});

process.on("message", ({ id, method, argument }: { id: number; method: "bet"; argument: never }) => {
  void book[method](argument).then(
    (value) => process.send?.({ id, value }),
    ({ name, code, message }) => process.send?.({ id, name, code, message }),
  );
});
process.send?.({});
