// A request that Node's own server has read.
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Handler, Incoming, Reply } from "../exchange.ts";
import { headersIn } from "../headers.ts";
import { BODY_BYTES_MAX } from "./limits.ts";

const EMPTY = Buffer.alloc(0);

export function serveRequest(request: IncomingMessage, response: ServerResponse, handle: Handler): void {
  collect(request, (body) => {
    // The rest of the body is read and dropped. Closing now would reset the connection and lose the answer.
    if (body === "too large") response.shouldKeepAlive = true;
    handle(incomingOf(request), body, replyOn(response));
  });
}

export function incomingOf({
  method = "",
  url = "",
  rawHeaders,
  headers,
  socket,
}: IncomingMessage): Incoming {
  const header = (name: string) => (Object.hasOwn(headers, name) ? headers[name]?.toString() : undefined);
  return { method, url, rawHeaders, peer: socket.remoteAddress ?? "", header };
}

function replyOn(response: ServerResponse): Reply {
  return {
    whenGone: (listener) => void response.once("close", listener),
    send({ status, lines, body }) {
      response.writeHead(status, headersIn(lines).flat()).end(body, "latin1");
    },
    stream(status, headers, body) {
      body.pipe(response.writeHead(status, headers));
      // A truncated answer must not look complete.
      body.once("error", () => response.destroy());
      response.once("close", () => body.destroy());
    },
  };
}

/** Calls `done` with the whole body, unless the client disconnects first. */
function collect(request: IncomingMessage, done: (body: Buffer | "too large") => void): void {
  const { headers } = request;
  if (headers["content-length"] === undefined && headers["transfer-encoding"] === undefined) {
    done(EMPTY);
    return;
  }
  if (Number(headers["content-length"] ?? 0) > BODY_BYTES_MAX) {
    done("too large");
    return;
  }
  const chunks: Buffer[] = [];
  let bytes = 0;
  const onData = (chunk: Buffer) => {
    bytes += chunk.length;
    chunks.push(chunk);
    if (bytes <= BODY_BYTES_MAX) return;
    request.off("data", onData);
    request.off("end", end);
    request.resume();
    done("too large");
  };
  const end = () => done(chunks.length === 1 ? (chunks[0] ?? EMPTY) : Buffer.concat(chunks));
  request.on("data", onData);
  request.once("end", end);
  // The client has disconnected, so there is no answer to send.
  request.once("error", () => request.destroy());
}
