// The refresh token and the device cookie. Scripts cannot read them, and other sites cannot send them.
import type { FastifyReply, FastifyRequest } from "fastify";
import { DEVICE_LIFETIME } from "../accounts/known-devices.ts";
import type { SessionToken } from "../tokens/refresh-tokens.ts";
import type { UnixMillis } from "../units.ts";

const REFRESH = "quorumbook_refresh";
const DEVICE = "quorumbook_device";

function attributes(request: FastifyRequest) {
  return {
    path: "/api/auth",
    httpOnly: true,
    sameSite: "strict",
    // A browser drops a Secure cookie that comes over plain http, as on a developer's machine.
    secure: request.protocol === "https",
  } as const;
}

/**
 * Browsers share cookies between the ports of a host, so two installations would overwrite each other's. Each cookie
 * therefore has a copy that is named after the port and takes priority. Programs may send the plain one alone.
 */
function nameForPort(name: string, { host, protocol }: FastifyRequest): string {
  return `${name}_${/:(\d{1,5})$/.exec(host)?.[1] ?? (protocol === "https" ? 443 : 80)}`;
}

function setCookie(
  request: FastifyRequest,
  reply: FastifyReply,
  name: string,
  value: string,
  maxAge: number,
): void {
  for (const each of [name, nameForPort(name, request)])
    reply.setCookie(each, value, { ...attributes(request), maxAge });
}

function readCookie(request: FastifyRequest, name: string): string | undefined {
  return request.cookies[nameForPort(name, request)] ?? request.cookies[name];
}

export function setRefreshCookie(
  request: FastifyRequest,
  reply: FastifyReply,
  { token, expiresAt }: Pick<SessionToken, "token" | "expiresAt">,
  now: UnixMillis,
): void {
  setCookie(request, reply, REFRESH, token, Math.floor((expiresAt - now) / 1000));
}

export function clearRefreshCookie(request: FastifyRequest, reply: FastifyReply): void {
  for (const name of [REFRESH, nameForPort(REFRESH, request)]) reply.clearCookie(name, attributes(request));
}

export function readRefreshCookie(request: FastifyRequest): string | undefined {
  return readCookie(request, REFRESH);
}

export function setDeviceCookie(request: FastifyRequest, reply: FastifyReply, device: string): void {
  setCookie(request, reply, DEVICE, device, DEVICE_LIFETIME);
}

export function readDeviceCookie(request: FastifyRequest): string | undefined {
  return readCookie(request, DEVICE);
}
