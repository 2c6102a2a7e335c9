// The book stores one outcome for each idempotency key. So a request that takes several commands derives a key for each.
// Nodes of different releases must derive the same keys, so none of these formulas may change.
import { hash } from "node:crypto";
import { digestOf } from "../security/second-person.ts";
import type { RouteRequest } from "./route-request.ts";

/** An import can have 1 MiB, and several steps of a request need its digest. */
const digests = new WeakMap<RouteRequest, string>();

/** It covers method, path and body as their author has sent them. */
export function digestOfRequest(request: RouteRequest): string {
  const { method, url: path, body = {}, approved } = request;
  const digest = approved?.digest ?? digests.get(request) ?? digestOf({ method, path, body });
  digests.set(request, digest);
  return digest;
}

/** The key of one part of a request. Another body under the same key is a conflict. */
export function partKey(part: number, key: string): string {
  return hash("sha256", `${part} ${key}`, "base64url");
}

/** The key of one item of a list. Another list under the same key has other keys, and so is a new request. */
export function itemKey(place: number, key: string, digest: string): string {
  return partKey(place, `${key} ${digest}`);
}

/** The key under which the book remembers that exactly this request was approved and done. */
export function doneKey(key: string, digest: string): string {
  return hash("sha256", `done ${key} ${digest}`, "base64url");
}
