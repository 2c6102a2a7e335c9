import { BET_STREAM, STREAMED_HEADERS, STREAMED_PATH } from "@quorumbook/server-kit";
import type { Incoming } from "./exchange.ts";
import type { Client } from "./headers.ts";
import { kindOf } from "./repeat-rules.ts";

/** A request as the gateway passes it on. */
export interface Outgoing {
  readonly incoming: Incoming;
  readonly body: Buffer;
  readonly requestId: string;
  readonly client: Client;
  /** Whether it is a bet, a multiple or a sale that may take the stream. */
  readonly isBet: boolean;
}

/** JSON writes a character of a header or a body in six at most. The rest is for path, address and request id. */
const BET_LENGTH_MAX = Math.floor((BET_STREAM.lineLengthMax - 512) / 6);

export function isOrdinaryBet(incoming: Incoming, body: Buffer): boolean {
  if (incoming.method !== "POST" || !STREAMED_PATH.test(incoming.url) || kindOf(incoming) !== "keyed")
    return false;
  // `Connection` can name headers that must not be passed on.
  if (!/^(?:keep-alive|close)$/i.test(incoming.header("connection") ?? "close")) return false;
  let length = body.length;
  for (const name of STREAMED_HEADERS) length += incoming.header(name)?.length ?? 0;
  return length <= BET_LENGTH_MAX;
}

/** A node reads the store of the backup before it offers a payout. The leader does so anyway, so asking it costs no request. */
export function asksForPayouts({ method, url }: Incoming): boolean {
  return method === "GET" && /^\/api\/admin\/pay(?:outs|ments)\b/.test(url);
}
