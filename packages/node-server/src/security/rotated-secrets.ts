// After a rotation, the launcher keeps the node's secrets in a file. They win over those that the process began with.
import { existsSync, readFileSync } from "node:fs";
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
