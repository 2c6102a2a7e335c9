// Compresses long public lists. Answers with secrets stay as they are: their length could reveal them.
import { brotliCompress, type CompressCallback, constants, gzip } from "node:zlib";
import type { onSendHookHandler } from "fastify";

/** A shorter answer fits into one packet anyway. */
const LENGTH_MIN = 1_400;
/** Higher qualities are too slow for answers that are made for each request. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };
/** An encoding that is named and not refused with `q=0`. */
const ACCEPTED = /\b(?:br|gzip)\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/g;

/** An `onSend` hook. The work is done outside the main thread. */
export const compress: onSendHookHandler = (request, reply, payload, done) => {
  reply.header("vary", "accept-encoding");
  const accepted = request.headers["accept-encoding"]?.toLowerCase().match(ACCEPTED);
  if (!accepted || typeof payload !== "string" || payload.length < LENGTH_MIN) {
    done();
    return;
  }
  const encoding = accepted.includes("br") ? "br" : "gzip";
  const send: CompressCallback = (error, packed) => {
    if (error === null) reply.header("content-encoding", encoding);
    done(null, error === null ? packed : payload);
  };
  if (encoding === "br") brotliCompress(payload, BROTLI, send);
  else gzip(payload, send);
};
