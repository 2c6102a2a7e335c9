// The way to the accounts takes a connection before it knows whether they answer. If it then only closed it, the entry
// point could not tell whether the request took effect.
import type { Socket } from "node:net";
import { problemBody } from "@quorumbook/entry-point";

const LINGER_MS = 5_000;
const NAVIGATION = /^GET .*\r\naccept:[^\r]*text\/html/is;

/** Answers that nothing was done. No byte of the connection may have been passed on. */
export function refuseUnsent(socket: Socket): void {
  socket.setTimeout(LINGER_MS, () => socket.destroy());
  socket.once("data", (bytes: Buffer) => {
    const head = bytes.toString("latin1");
    // Without an answer, the entry point gives a browser its page that tries again.
    if (NAVIGATION.test(head)) {
      socket.destroy();
      return;
    }
    const body = problemBody("overloaded");
    const lines = [
      "HTTP/1.1 503 Service Unavailable",
      "content-type: application/problem+json",
      `content-length: ${body.length}`,
      "retry-after: 1",
      "cache-control: no-store",
      "connection: close",
    ];
    socket.end([...lines, "", head.startsWith("HEAD ") ? "" : body].join("\r\n"));
  });
}
