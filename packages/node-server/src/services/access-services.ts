// The book, and what tells who is asking and whether they may.
import type { ClientAddress } from "@quorumbook/server-kit";
import type { RouteRequest } from "../http/route-request.ts";
import type { AccessLog } from "../security/access-log.ts";
import type { ProgramKeys } from "../security/program-keys.ts";
import type { RateLimiter } from "../security/rate-limiter.ts";
import type { TokenVerifier } from "../security/token-verifier.ts";
import type { BookServices } from "./book-services.ts";

export interface AccessServices extends BookServices {
  readonly tokens: TokenVerifier;
  /** Whether reading needs a token. The rule `membersOnly` decides, and without it, whether joining is restricted. */
  readonly isPrivate: () => boolean;
  readonly programKeys: ProgramKeys;
  readonly rates: RateLimiter;
  readonly addressOf: ClientAddress;
  readonly accessLog: AccessLog;
  /** The steps before and after a request that may need a second person. */
  readonly approvals: {
    requireSecondPerson(request: RouteRequest, services: AccessServices): Promise<void> | undefined;
    /** It sets `request.approved` to null. */
    endApproved(services: BookServices, request: RouteRequest, status: number, body: unknown): Promise<void>;
  };
  /** The pages of these other origins may use the API. */
  readonly apiOrigins?: readonly string[] | undefined;
  /** The addresses of the book's own page. A proxy may send another `Host` than theirs. */
  readonly ownOrigins?: readonly string[] | undefined;
  /** Whoever has it may suspend all markets, and change the guards. */
  readonly brakeKey: string;
  readonly memberKey?: string | undefined;
}
