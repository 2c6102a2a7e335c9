// Lets Kysely send its queries through a `FileLink`. Each of Kysely's connections is a session there.
import {
  CompiledQuery,
  type DatabaseConnection,
  type Dialect,
  type Driver,
  type QueryResult,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from "kysely";
import type { FileLink } from "./file-link.ts";
import type { Statement } from "./messages.ts";
import { BUSY, codedError } from "./result-codes.ts";

/** While the disk hangs, no more requests than this are kept in memory. */
export const WAITING_MAX = 4_096;

/** Sessions take turns at the file, so a query need not wait here until the one before it is answered. */
class ManySessions extends SqliteAdapter {
  override get supportsMultipleConnections(): boolean {
    return true;
  }
}

export function dialectOver(link: FileLink): Dialect {
  return {
    createAdapter: () => new ManySessions(),
    createIntrospector: (db) => new SqliteIntrospector(db),
    createQueryCompiler: () => new SqliteQueryCompiler(),
    createDriver: () => driverOver(link),
  };
}

/** SQLite itself refuses a parameter of another type. */
export function statementOf({ sql, parameters }: CompiledQuery): Statement {
  return { sql, parameters: parameters as Statement["parameters"] };
}

function driverOver(link: FileLink): Driver {
  let sessions = 0;
  return {
    init: () => Promise.resolve(),
    acquireConnection: () =>
      link.waiting < WAITING_MAX
        ? Promise.resolve(connectionOver(link, ++sessions))
        : Promise.reject(codedError(`${WAITING_MAX} queries are waiting already`, BUSY)),
    // A transaction that reads first and then writes cannot wait for another process's write in between
    // (SQLITE_BUSY at once), so it takes the write lock from the start.
    beginTransaction: (connection, { accessMode }) =>
      run(connection, accessMode === "read only" ? "begin deferred" : "begin immediate"),
    async commitTransaction(connection) {
      // A commit that a deferred constraint refuses leaves its transaction open, and all other sessions waiting.
      await run(connection, "commit").catch(async (error: unknown) => {
        await run(connection, "rollback");
        throw error;
      });
    },
    rollbackTransaction: (connection) => run(connection, "rollback"),
    releaseConnection: () => Promise.resolve(),
    destroy: () => link.close(),
  };
}

function connectionOver(link: FileLink, session: number): DatabaseConnection {
  return {
    executeQuery: <Row>(query: CompiledQuery) =>
      link.ask({ kind: "statement", session, statement: statementOf(query) }) as Promise<QueryResult<Row>>,
    streamQuery() {
      throw new Error("no query of this program streams");
    },
  };
}

async function run(connection: DatabaseConnection, sql: string): Promise<void> {
  await connection.executeQuery(CompiledQuery.raw(sql));
}
