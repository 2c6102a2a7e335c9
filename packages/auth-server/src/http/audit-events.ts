// Writes audit events to the log, and stores those that no repository stores itself.
import type { FastifyRequest } from "fastify";
import type { AuditAction, AuditEvent } from "../storage/audit-log.ts";
import type { UserId } from "../units.ts";
import { originOf } from "./request-origin.ts";
import type { Services } from "../services.ts";

/** A user's refusals are stored once a minute at most. */
const REFUSALS_EVERY_MS = 60_000;

interface AuditLine {
  readonly action: AuditAction;
  /** Undefined for an unknown name. The name is never logged, because it may be a password in the wrong field. */
  readonly userId: UserId | undefined;
  /** Left out if users do something to their own account. */
  readonly actor?: UserId | undefined;
  readonly [detail: string]: unknown;
}

export function logAudit(request: FastifyRequest, deed: AuditLine): void {
  request.log.info({ ...deed, ...originOf(request) }, `audit: ${deed.action.replaceAll("_", " ")}`);
}

/** Logs and stores a failed login. It is not awaited, because the delay would reveal which names exist. */
export function recordFailedLogin(
  services: Services,
  request: FastifyRequest,
  reason: string,
  userId: UserId | undefined,
): void {
  logAudit(request, { action: "login_failed", userId, reason });
  if (userId !== undefined)
    storeEvent(services, request, { action: "login_failed", userId, actor: undefined });
}

/** A right password that no login follows is the best sign of a stolen one. */
export function recordSecondFactorAsked(services: Services, request: FastifyRequest, userId: UserId): void {
  logAudit(request, { action: "second_factor_asked", userId });
  storeEvent(
    services,
    request,
    { action: "second_factor_asked", userId, actor: undefined },
    REFUSALS_EVERY_MS,
  );
}

/** Logs and stores a request that the user's role does not allow. */
export function recordRefusal(services: Services, request: FastifyRequest, userId: UserId): void {
  const route = `${request.method} ${request.routeOptions.url ?? ""}`;
  logAudit(request, { action: "refused", userId, route });
  storeEvent(
    services,
    request,
    { action: "refused", userId, actor: userId, after: route },
    REFUSALS_EVERY_MS,
  );
}

function storeEvent(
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
