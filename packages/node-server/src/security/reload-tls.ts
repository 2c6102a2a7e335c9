// Gives renewed certificates to the Raft transport, without a restart.
import { isDeepStrictEqual } from "node:util";
import type { BaseLogger } from "pino";

/** Returns a function that reads the files again and applies them if they changed. It never throws. */
export function tlsReloader<Files>(
  initial: Files,
  read: () => Files,
  apply: (files: Files) => void,
  logger: Pick<BaseLogger, "info" | "error">,
): () => void {
  let current = initial;
  return () => {
    try {
      const files = read();
      if (isDeepStrictEqual(files, current)) return;
      apply(files);
      current = files;
      logger.info("loaded new TLS files for Raft");
    } catch (error) {
      logger.error({ err: error }, "the new TLS files for Raft cannot be used; the old ones stay in use");
    }
  };
}
