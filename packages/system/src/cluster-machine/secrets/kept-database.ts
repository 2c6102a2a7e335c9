// A restore that keeps a database leaves this file. The next start then sees to the signing keys in that database.
import { join } from "node:path";

export interface KeptDatabase {
  /** The address of the continuous backup that was restored. */
  readonly source?: string | undefined;
}

export function keptDatabaseFile(dataDir: string): string {
  return join(dataDir, "kept-database.json");
}
