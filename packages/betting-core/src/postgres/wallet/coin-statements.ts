// Finds the app's table of coins, and writes the two statements that change it.

import { WalletError } from "../../bookmaker/wallet/wallet.ts";
import { warn } from "../../bookmaker/warn.ts";
import type { Connection } from "../connection.ts";
import type { WalletTable } from "../storage-options.ts";
import { identifier } from "./literals.ts";

/** `$1` is the customer, and `$2` the amount. Each returns one text for a row that it has changed. */
export interface CoinStatements {
  /** It returns the id as the table spells it. */
  readonly take: string;
  /** It returns what it has added. Of a negative amount, it takes only what is there. */
  readonly add: string;
  /** The app's triggers run with the path of the opening, whichever tenant has used the connection since. */
  readonly searchPath: string;
}

/** A name counts as it is spelled, such as Prisma's `User`, or else as SQL reads it. */
const FIND_TABLE = `
  select quote_ident(nspname) || '.' || quote_ident(relname) as name, row_security_active(pg_class.oid)::text as secured,
    current_setting('search_path') as path, getdatabaseencoding()::text as encoding
  from pg_class join pg_namespace on pg_namespace.oid = relnamespace
  where pg_class.oid = coalesce(to_regclass($1), to_regclass($2))`;

const FIND_COLUMNS = `
  select attname::text as column, format_type(coalesce(nullif(typbasetype, 0), atttypid), null) as type
  from pg_attribute join pg_type on pg_type.oid = atttypid
  where attrelid = $1::regclass and attnum > 0 order by attnum`;

const EXACT_TYPES = new Set(["smallint", "integer", "bigint", "numeric"]);

/** @throws WalletError */
export async function coinStatementsOf(connection: Connection, wallet: WalletTable): Promise<CoinStatements> {
  const spelled = wallet.table.replaceAll('"', "").split(".").map(identifier).join(".");
  const folded = wallet.table.includes('"') ? spelled : spelled.toLowerCase();
  const [found] = (await connection.query(FIND_TABLE, [spelled, folded])).rows as Record<
    "name" | "secured" | "path" | "encoding",
    string
  >[];
  if (found === undefined)
    throw new WalletError(`wallet.table names no table or view: ${spelled} was not found.`);
  if (found.encoding !== "UTF8" && found.encoding !== "SQL_ASCII")
    throw new WalletError(
      "A wallet needs a database with the encoding UTF8, so that it can store every name.",
    );
  const { name } = found;
  const columns = (await connection.query(FIND_COLUMNS, [name])).rows as Record<"column" | "type", string>[];
  const types = new Map(columns.map(({ column, type }) => [column, type]));
  for (const option of ["id", "coins"] as const)
    if (!types.has(wallet[option]))
      throw new WalletError(
        `wallet.${option} must be a column of ${name}, which has ${[...types.keys()].join(", ")}.`,
      );
  if (!EXACT_TYPES.has(types.get(wallet.coins)!) || wallet.coins === wallet.id)
    throw new WalletError(
      `wallet.coins must be an integer or numeric column other than the id, but ${wallet.coins} is ${types.get(wallet.coins)}.`,
    );
  if (found.secured === "true")
    warn(
      `${name} has row-level security. A customer whose row its policies hide from this role cannot bet, and is not paid.`,
    );

  const [id, coins] = [`own.${identifier(wallet.id)}`, `own.${identifier(wallet.coins)}`];
  const set = `update ${name} as own set ${identifier(wallet.coins)} = ${coins}`;
  const statements = {
    take: `${set} - $2::bigint where ${id} = $1 and ${coins} >= $2::bigint returning ${id}::text as result`,
    add: `${set} + held.part from (
        select greatest($2::bigint, least(0, -floor(${coins}::numeric)))::bigint as part
        from ${name} as own where ${id} = $1 and ${coins} is not null for no key update) as held
      where ${id} = $1 and held.part <> 0 returning held.part::text as result`,
  };
  for (const statement of Object.values(statements)) {
    const planned = await connection.attempt(`explain (costs off) ${statement}`, [null, null]);
    if (planned instanceof Error) throw new WalletError(`The coins in ${name} cannot be changed`, planned);
  }
  return { ...statements, searchPath: found.path };
}
