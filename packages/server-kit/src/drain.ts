import type { Server } from "node:http";

/** This is longer than a request waits for the log, and half of the time that the launcher gives to a stop. */
const DRAIN_MS_MAX = 6_000;
/** Node allows no smaller value. Recent versions add a second to it. */
const IDLE_MS_AT_THE_END = 1;

/**
 * Closes an app, and gives its running requests a limited time. A closing server of Node does not enforce its time limits,
 * so it would wait for ever for a connection that has sent nothing, or half a request.
 */
export async function drain(app: { readonly server: Server; close(): PromiseLike<unknown> }): Promise<void> {
  app.server.keepAliveTimeout = IDLE_MS_AT_THE_END;
  const cut = setTimeout(() => app.server.closeAllConnections(), DRAIN_MS_MAX);
  try {
    await app.close();
  } finally {
    clearTimeout(cut);
  }
}
