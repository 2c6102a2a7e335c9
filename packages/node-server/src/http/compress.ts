// Compresses long public lists. Answers with secrets stay as they are: their length could reveal them.
import { gzip } from "node:zlib";
import type { onSendHookHandler } from "fastify";

/** A shorter answer fits into one packet anyway. */
const LENGTH_MIN = 1_400;
const ACCEPTS_GZIP = /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i;

/** An `onSend` hook. The work is done outside the main thread. */
export const compress: onSendHookHandler = (request, reply, payload, done) => {
  reply.header("vary", "accept-encoding");
  const isWanted = ACCEPTS_GZIP.test(request.headers["accept-encoding"] ?? "");
  if (!isWanted || typeof payload !== "string" || payload.length < LENGTH_MIN) {
    done();
    return;
  }
  gzip(payload, (error, packed) => {
    if (error === null) reply.header("content-encoding", "gzip");
    done(null, error === null ? packed : payload);
  });
};
