// Gives renewed certificates and secrets to the node, without a restart.
import { isDeepStrictEqual } from "node:util";
import type { BaseLogger } from "pino";

/** Returns a function that reads the files again and applies them if they changed. It never throws. */
export function tlsReloader<Files>(
  initial: Files,
  read: () => Files,
  apply: (files: Files) => void,
  logger: Pick<BaseLogger, "info" | "error">,
  what = "TLS files for Raft",
): () => void {
  let current = initial;
  return () => {
    try {
      const files = read();
      if (isDeepStrictEqual(files, current)) return;
      apply(files);
      current = files;
      logger.info(`loaded new ${what}`);
    } catch (error) {
      logger.error({ err: error }, `the new ${what} cannot be used; the old ones stay in use`);
    }
  };
}
