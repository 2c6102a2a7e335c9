// Compresses long public lists. Answers with secrets stay as they are: their length could reveal them.
import { brotliCompress, type CompressCallback, constants, gzip } from "node:zlib";
import type { RouteReply, RouteRequest } from "./route-request.ts";

/** A shorter answer fits into one packet anyway. */
const LENGTH_MIN = 1_400;
/** A window of 64 KB keeps this quality quick. Higher ones are too slow for answers that are made for each request. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 16 } };
/** This matches an encoding that is named and not refused with `q=0`. */
const ACCEPTED = /\b(?:br|gzip)\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/g;

export type Encoding = "br" | "gzip";

export function compress<Body>(reply: RouteReply, body: Body): Body | Promise<Body | Buffer> {
  reply.header("vary", "accept-encoding");
  if (typeof body !== "string") return body;
  const encoding = encodingFor(reply.request, body);
  if (encoding === undefined) return body;
  return compressed(body, encoding).then((packed) => {
    if (packed !== undefined) reply.header("content-encoding", encoding);
    return packed ?? body;
  });
}

/** Returns undefined if the text is short, or the client takes no encoding. */
export function encodingFor(request: RouteRequest, text: string): Encoding | undefined {
  const accepted = acceptedEncodings(request);
  if (accepted.length === 0 || text.length < LENGTH_MIN) return undefined;
  return accepted.includes("br") ? "br" : "gzip";
}

export function acceptedEncodings({ headers }: Pick<RouteRequest, "headers">): readonly string[] {
  return headers["accept-encoding"]?.toString().toLowerCase().match(ACCEPTED) ?? [];
}

/** The work is done outside the main thread. The result is undefined if it fails. */
export function compressed(text: string, encoding: Encoding): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const done: CompressCallback = (error, packed) => resolve(error === null ? packed : undefined);
    if (encoding === "br") brotliCompress(text, BROTLI, done);
    else gzip(text, done);
  });
}
