// Galera compares only the rows that two transactions write. What they have read or locked on their own servers counts for
// nothing, so two admins could demote each other. Therefore the servers take turns: a transaction commits only if no other
// server has committed one since it began. All that overlap are then on one server, where their locks hold.
//
// One row counts the commits. It also has the server of the last one, and the count at which that server's turn began.
//
// Galera is used because replicating SQL through our own log would mean building a second database. All auth servers
// prefer the same server, but disagree briefly during a failover, so correctness cannot depend on that. The cost is
// that transactions commit one at a time, and a machine that dies just before a commit blocks the others for five
// seconds.
import { CompiledQuery, type Kysely, type Transaction } from "kysely";
import { messageOf, StoreError } from "../../errors.ts";
import { NO_SUCH_TABLE, numberOf } from "../mysql-errors.ts";
import type { Schema } from "../schema.ts";

const TABLE = "galera_turn";
const CREATE = `create table if not exists ${TABLE} (
  id integer not null primary key, commits bigint not null, writer varbinary(64) not null, since bigint not null
) engine = InnoDB`;
const COUNT_COMMIT = `update ${TABLE}
  set since = if(writer = @galera_server, since, commits), writer = @galera_server, commits = commits + 1
  where id = 1 and if(writer = @galera_server, since, commits) <= ?`;

/** Nothing was committed, so the transaction may run again. */
export class LostTurn extends StoreError {
  constructor() {
    super("STORE_UNAVAILABLE", "another database server was written at the same time");
  }
}

/** The statement that tells a new connection the id of its server. */
export function nameServer(id: string): CompiledQuery {
  return CompiledQuery.raw("set @galera_server = ?", [id]);
}

/**
 * A commit of another server that has arrived here fails the condition. One that is still on its way has written the same row,
 * so Galera refuses one of the two. The row is written last, because its lock holds up all other commits.
 *
 * @throws LostTurn
 */
export async function inTurn<Result>(
  trx: Transaction<Schema>,
  work: (trx: Transaction<Schema>) => Promise<Result>,
): Promise<Result> {
  const { rows } = await trx.executeQuery<{ commits: number }>(
    CompiledQuery.raw(`select commits from ${TABLE}`),
  );
  const result = await work(trx);
  const { numAffectedRows } = await trx.executeQuery(
    CompiledQuery.raw(COUNT_COMMIT, [rows[0]?.commits ?? 0]),
  );
  if (numAffectedRows !== 1n) throw new LostTurn();
  return result;
}

/** This happens when a single server becomes the first of a Galera cluster while auth-server runs. */
export function lacksTurnTable(error: unknown): boolean {
  return numberOf(error) === NO_SUCH_TABLE && messageOf(error).includes(TABLE);
}

/** This is not among the migrations, because a database may move to Galera after all of those. */
export async function addTurnTable(queries: Kysely<Schema>): Promise<void> {
  const run = (statement: string) => queries.executeQuery(CompiledQuery.raw(statement));
  // Even a statement that changes nothing could abort the running transactions of all servers.
  if (!(await queries.introspection.getTables()).some(({ name }) => name === TABLE)) await run(CREATE);
  if ((await run(`select id from ${TABLE}`)).rows.length === 0)
    await run(`insert ignore into ${TABLE} values (1, 0, '', 0)`);
}
