import { once } from "node:events";
import { Agent, createServer, type IncomingMessage, request } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { upgradeOptions } from "../src/upgrade-options.ts";

it("a server ignores an offer of h2c, and upgrades to WebSockets", async () => {
  const server = createServer(upgradeOptions(), (asked, response) => asked.pipe(response));
  server.on("upgrade", (_, socket) => socket.end("HTTP/1.1 418 Upgraded\r\n\r\n"));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const agent = new Agent({ keepAlive: true });
  const ask = async (upgrade: string, body?: string) => {
    const { port } = server.address() as AddressInfo;
    const headers = { connection: "Upgrade", upgrade };
    const asked = request({ host: "127.0.0.1", port, agent, method: body ? "POST" : "GET", headers }).end(
      body,
    );
    const [response] = (await once(asked, "response")) as [IncomingMessage];
    return [response.statusCode, await text(response)];
  };
  try {
    expect([await ask("h2c"), await ask("h2c", "a bet"), await ask("WebSocket")]).toEqual([
      [200, ""],
      [200, "a bet"],
      [418, ""],
    ]);
  } finally {
    agent.destroy();
    server.close();
  }
});
