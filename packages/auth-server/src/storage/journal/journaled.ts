// Every statement passes here, so no route or table can forget the backup. A write to a copied table gets its entries in the
// journal in the same transaction. Triggers would do the same, but need a right that MySQL's operators have not granted.
//
// An entry has the primary key of a changed row. The databases' own logs would not do, because they have nothing in
// common. A statement whose rows cannot be identified forces a full copy, and writes that bypass this server wait for
// the next one. Each change costs one or two extra statements.
import {
  CompiledQuery,
  createQueryId,
  type DatabaseConnection,
  type Dialect,
  type Driver,
  type QueryCompiler,
  type QueryResult,
  SelectModifierNode,
  type SelectQueryNode,
  type TransactionSettings,
} from "kysely";
import { ALLOW_SILENCE, LIMIT_SILENCE } from "../guard.ts";
import type { SqlDatabase } from "../schema.ts";
import { ANY_TABLE, UNSEALED } from "./entries.ts";
import { type Write, writeOf } from "./write-of.ts";

/** Each number of rows is a prepared statement of its own, and MySQL limits those. */
const ENTRIES_AT_ONCE = 32;

export function journaled(dialect: Dialect, kind: SqlDatabase["kind"]): Dialect {
  return {
    createAdapter: () => dialect.createAdapter(),
    createIntrospector: (db) => dialect.createIntrospector(db),
    createQueryCompiler: () => dialect.createQueryCompiler(),
    createDriver(): Driver {
      const [driver, compiler] = [dialect.createDriver(), dialect.createQueryCompiler()];
      // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- this driver has made every connection that it gets back
      const own = (connection: DatabaseConnection) => connection as JournaledConnection;
      return {
        init: (options) => driver.init(options),
        destroy: (options) => driver.destroy(options),
        acquireConnection: async (options) =>
          new JournaledConnection(await driver.acquireConnection(options), driver, compiler, kind),
        releaseConnection: (connection, options) => driver.releaseConnection(own(connection).inner, options),
        beginTransaction: (connection, settings) => own(connection).begin(settings),
        commitTransaction: (connection) => own(connection).end("commitTransaction"),
        rollbackTransaction: (connection) => own(connection).end("rollbackTransaction"),
      };
    },
  };
}

class JournaledConnection implements DatabaseConnection {
  readonly inner: DatabaseConnection;
  readonly #driver: Driver;
  readonly #compiler: QueryCompiler;
  readonly #kind: SqlDatabase["kind"];
  #isInTransaction = false;

  constructor(inner: DatabaseConnection, driver: Driver, compiler: QueryCompiler, kind: SqlDatabase["kind"]) {
    this.inner = inner;
    this.#driver = driver;
    this.#compiler = compiler;
    this.#kind = kind;
  }

  async begin(settings: TransactionSettings): Promise<void> {
    await this.#driver.beginTransaction(this.inner, settings);
    this.#isInTransaction = true;
  }

  async end(how: "commitTransaction" | "rollbackTransaction"): Promise<void> {
    this.#isInTransaction = false;
    await this.#driver[how](this.inner);
  }

  async executeQuery<Row>(query: CompiledQuery): Promise<QueryResult<Row>> {
    const write = writeOf(query);
    if (write === undefined) return await this.inner.executeQuery<Row>(query);
    return await (this.#isInTransaction
      ? this.#write<Row>(query, write)
      : this.#writeAlone<Row>(query, write));
  }

  streamQuery(): never {
    throw new Error("no query of this program streams");
  }

  async #writeAlone<Row>(query: CompiledQuery, write: Write): Promise<QueryResult<Row>> {
    const isShared = this.#kind === "mysql";
    if (isShared) await this.#run(LIMIT_SILENCE);
    try {
      await this.begin({});
      const result = await this.#write<Row>(query, write);
      await this.end("commitTransaction");
      return result;
    } catch (error) {
      // This fails if the database has ended the transaction itself.
      await this.end("rollbackTransaction").catch(() => undefined);
      throw error;
    } finally {
      if (isShared) await this.#run(ALLOW_SILENCE).catch(() => undefined);
    }
  }

  async #write<Row>(query: CompiledQuery, write: Write): Promise<QueryResult<Row>> {
    const found = write.kind === "change" ? await this.#lock(write.rows) : [];
    const result = await this.inner.executeQuery<Row>(query);
    // In MySQL, another transaction may have added a row between the two statements.
    if (
      write.kind === "unknown" ||
      (write.kind === "change" && Number(result.numAffectedRows) > found.length)
    )
      await this.#note(ANY_TABLE, [""]);
    if (write.kind === "change") await this.#note(write.table, found);
    if (write.kind === "insert") await this.#note(write.table, write.keys ?? [result.insertId]);
    return result;
  }

  /** @returns the key of each row */
  async #lock(rows: SelectQueryNode): Promise<unknown[]> {
    const endModifiers = this.#kind === "mysql" ? [SelectModifierNode.create("ForUpdate")] : [];
    const query = this.#compiler.compileQuery({ ...rows, endModifiers }, createQueryId());
    return (await this.inner.executeQuery<object>(query)).rows.flatMap(Object.values);
  }

  async #note(table: string, keys: readonly unknown[]): Promise<void> {
    const waiting = [...new Set(keys.map(String))];
    for (let at = 0; at < waiting.length; at += ENTRIES_AT_ONCE) {
      const some = waiting.slice(at, at + ENTRIES_AT_ONCE);
      const values = some.map(() => `(${UNSEALED}, ?, ?)`).join(", ");
      await this.#run(
        `insert into journal_entries (batch, table_name, row_key) values ${values}`,
        some.flatMap((key) => [table, key]),
      );
    }
  }

  async #run(statement: string, parameters: unknown[] = []): Promise<void> {
    await this.inner.executeQuery(CompiledQuery.raw(statement, parameters));
  }
}
