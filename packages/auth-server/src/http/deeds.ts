// Who did what, from where: a line in the log for each, and an entry in the store for what the store does not note itself.
import type { FastifyRequest } from "fastify";
import type { AuditAction, AuditEvent } from "../audit/audit-log.ts";
import type { UserId } from "../units.ts";
import { originOf } from "./request-origin.ts";
import type { Services } from "./services.ts";

/** One may ask for what one may not as often as one likes; it is noted once a minute. */
const REFUSALS_EVERY_MS = 60_000;

interface Deed {
  readonly action: AuditAction;
  /** Whose account it is about; undefined where a name is nobody's. The name itself may be a password in the wrong field. */
  readonly userId: UserId | undefined;
  /** Left out where users do something to their own account. */
  readonly actor?: UserId | undefined;
  readonly [detail: string]: unknown;
}

export function logDeed(request: FastifyRequest, deed: Deed): void {
  request.log.info({ ...deed, ...originOf(request) }, `audit: ${deed.action.replaceAll("_", " ")}`);
}

/** As {@link logDeed}, for somebody who was not let in. Nobody waits for it: how long it takes would tell which names exist. */
export function noteFailedLogin(
  services: Services,
  request: FastifyRequest,
  reason: string,
  userId: UserId | undefined,
): void {
  logDeed(request, { action: "login_failed", userId, reason });
  if (userId !== undefined) note(services, request, { action: "login_failed", userId, actor: undefined });
}

/** As {@link logDeed}, for a user who asked for what the role does not allow. */
export function noteRefusal(services: Services, request: FastifyRequest, userId: UserId): void {
  const route = `${request.method} ${request.routeOptions.url ?? ""}`;
  logDeed(request, { action: "refused", userId, route });
  note(services, request, { action: "refused", userId, actor: userId, after: route }, REFUSALS_EVERY_MS);
}

function note(
  { accounts, audit }: Services,
  request: FastifyRequest,
  event: Omit<AuditEvent, "at" | "origin">,
  quietMs?: number,
): void {
  audit
    .record({ ...event, at: accounts.clock(), origin: originOf(request) }, quietMs)
    .catch((error: unknown) => {
      request.log.error({ err: error }, "could not store an audit entry");
    });
}
