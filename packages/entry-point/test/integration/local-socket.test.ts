import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { localSockets } from "@quorumbook/server-kit";
import { expect, it, onTestFinished, vi } from "vitest";
import { Gateway } from "../../src/gateway.ts";
import { StandIn } from "../support/stand-ins.ts";

async function standIn(name: string) {
  const { server } = new StandIn(name, 1);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
}

it("hands a WebSocket to the first node of its process that takes it, with the client's true address", async () => {
  const gateway = await Gateway.open({
    host: "127.0.0.1",
    port: 0,
    nodes: [await standIn("one"), await standIn("two")],
    auth: await standIn("auth"),
    demo: undefined,
    balancers: [],
    silentMs: 5_000,
  });
  onTestFinished(() => gateway.close());
  const lookUp = vi
    .spyOn(localSockets, "get")
    .mockReturnValueOnce(() => false)
    .mockReturnValueOnce(({ client, forwardedFor }) => {
      client.end(forwardedFor);
      return true;
    });
  onTestFinished(() => lookUp.mockRestore());
  const client = connect({ host: "127.0.0.1", port: gateway.port });
  client.write(
    "GET /ws HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nX-Forwarded-For: 192.0.2.66\r\n\r\n",
  );
  expect(await text(client)).toBe("127.0.0.1");
});
