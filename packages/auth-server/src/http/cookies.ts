// The cookies of a sign-in. Scripts cannot read the refresh token and the device cookie, and other sites cannot send them.
import type { FastifyReply, FastifyRequest } from "fastify";
import { DEVICE_LIFETIME } from "../accounts/known-devices.ts";
import type { SessionToken } from "../tokens/refresh-tokens.ts";
import type { UnixMillis } from "../units.ts";

const REFRESH = "quorumbook_refresh";
const DEVICE = "quorumbook_device";
/**
 * Tells the page that a long session is worth a renewal, after Safari has deleted the page's local storage. It is no
 * secret. The page reads it, and deletes it to sign out while offline.
 */
const SIGNED_IN = "quorumbook_signed_in";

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

export function hasSignedInCookie(request: FastifyRequest): boolean {
  return request.cookies[nameForPort(SIGNED_IN, request)] !== undefined;
}

/** Sets the cookie for a long session, and clears that of an earlier session for any other. */
export function setSignedInCookie(
  request: FastifyRequest,
  reply: FastifyReply,
  { isLong, expiresAt }: Pick<SessionToken, "isLong" | "expiresAt">,
  now: UnixMillis,
): void {
  if (!isLong) return clearSignedInCookie(request, reply);
  const maxAge = Math.floor((expiresAt - now) / 1000);
  reply.setCookie(nameForPort(SIGNED_IN, request), "1", { ...signedInAttributes(request), maxAge });
}

function clearSignedInCookie(request: FastifyRequest, reply: FastifyReply): void {
  if (hasSignedInCookie(request))
    reply.clearCookie(nameForPort(SIGNED_IN, request), signedInAttributes(request));
}

/** A page that a link in a chat has opened must see it too. */
function signedInAttributes(request: FastifyRequest) {
  return { ...attributes(request), path: "/", httpOnly: false, sameSite: "lax" } as const;
}

export function clearRefreshCookie(request: FastifyRequest, reply: FastifyReply): void {
  for (const name of [REFRESH, nameForPort(REFRESH, request)]) reply.clearCookie(name, attributes(request));
  clearSignedInCookie(request, reply);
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
