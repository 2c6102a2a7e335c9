// Gives a write up, and returns what the book says about it.
import type { Commands, RouteAnswer } from "@quorumbook/client";
import { KEY_LASTS_MS, type Write } from "./write.ts";

export type Fate = RouteAnswer<"POST /api/requests/:key/give-up"> & { readonly index: number };

/** @returns undefined if the book must be asked again. `unknown` is final */
export async function askBook(
  commands: Pick<Commands, "call">,
  { key, method, path, sentAt }: Write,
  now: number,
): Promise<Fate | undefined> {
  const params = { key };
  // After the device's clock has gone back, the write may have any age.
  const ageMs = now >= sentAt ? now - sentAt : Number.MAX_SAFE_INTEGER;
  const body = { request: `${method} ${path.replace(/\?.*/, "")}`, ageMs };
  const answer = await commands.call("POST /api/requests/:key/give-up", { params, body });
  if (answer.ok) return { ...answer.value, index: answer.index };
  if (answer.problem.code !== "book_version" && answer.problem.status !== 404) return undefined;
  // A book that is not upgraded yet closes no key, so the request can still arrive.
  const found = await commands.call("GET /api/requests/:key", { params, query: {} });
  const isFinal = found.ok && (found.value.status !== "unknown" || ageMs >= KEY_LASTS_MS);
  return isFinal ? { ...found.value, index: found.index } : undefined;
}
