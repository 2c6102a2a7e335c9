// The key that `quorumbook start` makes for its feeds.
import { join } from "node:path";

export interface StoredKey {
  readonly admin: string;
  readonly key: string;
  readonly expiresAt: string;
}

export function keyFileIn(dataDir: string): string {
  return join(dataDir, "auth", "feeds.key");
}
