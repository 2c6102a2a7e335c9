// One request on Node's own HTTP server, for the short way.
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Exchange } from "./short-way.ts";

export function nodeExchange(request: IncomingMessage, response: ServerResponse): Exchange {
  const { method = "", url = "", headers, socket } = request;
  return {
    method,
    url,
    headers,
    socket,
    // A body in chunks could have any length.
    bodyBytes: headers["transfer-encoding"] === undefined ? Number(headers["content-length"] ?? 0) : Infinity,
    // If the client disconnects first, nothing follows.
    readBody: () =>
      new Promise((resolve) => {
        const chunks: Buffer[] = [];
        request
          .on("data", (chunk: Buffer) => chunks.push(chunk))
          .on("end", () => resolve(Buffer.concat(chunks)));
      }),
    answer(status, answerHeaders, body) {
      if (response.destroyed) return;
      const length = String(Buffer.byteLength(body));
      response.writeHead(status, [...answerHeaders, "content-length", length]).end(body);
    },
  };
}
