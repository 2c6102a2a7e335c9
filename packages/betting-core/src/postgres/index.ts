// The entry that keeps a book in PostgreSQL, through the app's own pool.

export type { PostgresPool } from "./postgres-pool.ts";
export { postgresStorage, type PostgresStorageOptions } from "./postgres-storage.ts";
