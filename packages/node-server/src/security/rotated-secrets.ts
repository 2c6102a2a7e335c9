// After a rotation, the launcher keeps the node's secrets in a file. They win over those that the process began with.
import { existsSync, readFileSync, watch } from "node:fs";
import { dirname } from "node:path";
import { ConfigError, type Environment } from "@quorumbook/server-kit";

const VARIABLE = "QUORUMBOOK_SECRETS_FILE";

/** Returns the variables in that file, and none before the first rotation. @throws ConfigError if it is damaged */
export function rotatedSecrets(env: Environment): Environment {
  const file = env[VARIABLE];
  if (!file || !existsSync(file)) return {};
  const text = readFileSync(file, "utf8");
  try {
    return JSON.parse(text) as Environment;
  } catch {
    // The parser's message would quote a secret.
    throw new ConfigError(VARIABLE, `names ${file}, which is not JSON`);
  }
}

/** Calls back when the file may have changed. A signal would end a node that is still starting. @returns a function that stops it */
export function watchSecrets(env: Environment, onChange: () => void): () => void {
  const file = env[VARIABLE];
  if (!file) return () => undefined;
  try {
    const watcher = watch(dirname(file), { persistent: false }, onChange).on("error", onChange);
    return () => watcher.close();
  } catch {
    // The system limits the number of watchers. The file is also polled.
    return () => undefined;
  }
}
