import { connect } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { gatewayTo, StandIn } from "../support/stand-ins.ts";

it.each([
  ["the gateway", "/elsewhere", /^HTTP\/1.1 404 .*"not_found"}$/s],
  ["a node", "/ws", /^HTTP\/1.1 429 .*too many$/s],
])(
  "a WebSocket that %s refuses is closed, though its client keeps its half open",
  async (_who, path, refusal) => {
    const node = new StandIn("node", 1);
    node.onRequest = (_request, response) => response.writeHead(429, { "content-length": 8 }).end("too many");
    const { gateway } = await gatewayTo([node]);
    const client = connect({ host: "127.0.0.1", port: gateway.port, allowHalfOpen: true });
    onTestFinished(() => void client.destroy());
    let received = "";
    client.on("data", (bytes) => (received += bytes.toString())).on("error", () => client.destroy());
    client.write(`GET ${path} HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`);
    await expect.poll(() => received).toMatch(refusal);
    // Only a write shows that the other side has let go.
    await expect.poll(() => client.destroyed || !client.write(".")).toBe(true);
  },
);
