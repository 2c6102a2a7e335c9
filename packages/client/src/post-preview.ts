// Asks what a result would pay.

import type { Answer, HttpClient } from "./http-client.ts";
import { isSafeToRetry } from "./problem.ts";

/** How a result is previewed. */
export interface PreviewOptions {
  /** Accepts `multiplesUncounted` if the node cannot count the accumulators in time. Otherwise it responds `overloaded`. */
  readonly multiples?: "optional";
}

export async function postPreview<Preview>(
  http: HttpClient,
  path: string,
  body: object,
  { multiples }: PreviewOptions = {},
): Promise<Answer<Preview>> {
  if (multiples === undefined) return await http.post(path, { body });
  // Older nodes refuse the parameter, so it is sent only once it is needed.
  const first = await http.post<Preview>(path, { body, retries: 0 });
  if (first.ok || !(isSafeToRetry(first.problem) || first.problem.code === "rate_limited")) return first;
  return await http.post(first.problem.code === "overloaded" ? `${path}?multiples=optional` : path, { body });
}
