// The least that pages can cost: a server that joins one message a second for each, or a TCP proxy in front of it.
import { type AddressInfo, connect, createServer } from "node:net";
import { WebSocketServer } from "ws";
import { childOptions } from "../lib/child.ts";

export interface BareOptions {
  /** Set for the proxy. */
  readonly to?: number;
  readonly shown: number;
}

const { to, shown } = childOptions() as BareOptions;
const ignore = (): void => undefined;

if (to === undefined) {
  const server: WebSocketServer = new WebSocketServer(
    { port: 0, host: "127.0.0.1", perMessageDeflate: false },
    () => process.send?.((server.address() as AddressInfo).port),
  );
  // Any message from the bench stands for a suspension.
  process.on("message", () => {
    for (const page of server.clients) page.send('{"type":"gameSuspended","index":1,"gameId":1}');
  });
  let version = 0;
  setInterval(() => {
    version++;
    const parts = Array.from({ length: shown }, (_, match) => `[${match * 10 + 1},${version},2.1,3.4,3.5]`);
    for (const page of server.clients)
      page.send(`{"type":"prices","index":${version * 400},"games":[${parts.join()}]}`);
  }, 1_000);
} else {
  const proxy = createServer({ noDelay: true }, (page) => {
    const server = connect({ port: to, host: "127.0.0.1", noDelay: true }).on("error", ignore);
    page.on("error", ignore).pipe(server).pipe(page);
  }).listen(0, "127.0.0.1", () => process.send?.((proxy.address() as AddressInfo).port));
}
