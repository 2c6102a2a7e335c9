// The device and address of a request.
import { limitKeyOf } from "@quorumbook/server-kit";
import type { FastifyRequest } from "fastify";
import type { Origin } from "../sessions/session.ts";
import { deviceName } from "./device-name.ts";
import type { Services } from "../services.ts";

/** The origin that passkeys are bound to: the configured one, or else that of the request. */
export function pageOf({ pageOrigin }: Services, { protocol, host }: FastifyRequest): string {
  return pageOrigin ?? `${protocol}://${host}`;
}

export function originOf(request: FastifyRequest): Origin {
  return { device: deviceName(request.headers["user-agent"]), address: limitKeyOf(request.ip) };
}
