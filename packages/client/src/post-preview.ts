// Asks what a result would pay.

import type { Answer, HttpClient } from "./http-client.ts";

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
  return await http.post(multiples === undefined ? path : `${path}?multiples=${multiples}`, { body });
}
