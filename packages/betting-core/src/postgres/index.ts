// The entry that keeps a book in PostgreSQL, through the app's own pool.

export { forgetLostBook } from "./lost-book.ts";
export type { PostgresPool } from "./postgres-pool.ts";
export { postgresStorage } from "./postgres-storage.ts";
export type { PostgresStorageOptions, WalletTable } from "./storage-options.ts";
export { type PaidAmounts, payOwed } from "./wallet/postgres-wallet.ts";
