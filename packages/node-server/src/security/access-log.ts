// Records who was refused, copied the book or approved a request, in the node's log and in auth-server's.
import type { FastifyBaseLogger } from "fastify";
import type { PostToAuth } from "./auth-link.ts";

/** Refusals and pages of an export repeat, so they are recorded once in this time for each user and route. */
const QUIET_MS = 60_000;

export interface AccessEvent {
  readonly action: "refused" | "backup_downloaded" | "book_exported" | "approved";
  readonly userId: string;
  readonly route: string;
  readonly address: string;
  readonly userAgent: string;
  /** The token proves the user to auth-server. It is never logged. */
  readonly token: string;
}

export class AccessLog {
  readonly #logger: FastifyBaseLogger;
  readonly #post: PostToAuth | undefined;
  readonly #recent = new Set<string>();

  constructor(logger: FastifyBaseLogger, post: PostToAuth | undefined) {
    this.#logger = logger;
    this.#post = post;
  }

  /** This does not wait for auth-server, because a backup must work while that is down. */
  record({ token, ...event }: AccessEvent): void {
    const { action, userId, route } = event;
    if (action === "refused" || action === "book_exported") {
      const name = `${action} ${userId} ${route}`;
      if (this.#recent.has(name)) return;
      this.#recent.add(name);
      setTimeout(() => this.#recent.delete(name), QUIET_MS).unref();
    }
    this.#logger.info(event, `audit: ${action.replaceAll("_", " ")}`);
    this.#post?.("audit", { ...event, token }).catch((error: unknown) => {
      this.#logger.warn({ ...event, err: error }, "auth-server did not store an audit entry");
    });
  }
}
