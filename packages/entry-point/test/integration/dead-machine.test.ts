// @module-tag retry
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { Forwarding } from "../../src/forward.ts";
import { clientOf } from "../../src/headers.ts";
import { type OnStuck, Upstream } from "../../src/upstream.ts";
import { HedgeBudget } from "../../src/hedge-budget.ts";

test("a write that must not be repeated leaves a machine that never takes the connection", async () => {
  const server = createServer((_, response) => response.writeHead(201).end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const address = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const [dead, live] = [new Upstream(address), new Upstream(address)];
  // The name is never found, so the socket stays in the state of one whose peer has lost its power.
  dead.agent.createConnection = () =>
    new Socket().connect({ host: "dead", port: address.port, lookup: () => undefined });
  dead.wait = (onStuck: OnStuck) => {
    const timer = setInterval(() => {
      dead.isSilent = true;
      onStuck();
    }, 5);
    return () => clearInterval(timer);
  };
  const incoming = {
    method: "POST",
    url: "/api/auth/login",
    rawHeaders: ["Host", "book"],
    peer: "127.0.0.1",
    header: () => undefined,
  };
  const outgoing = {
    incoming,
    body: Buffer.alloc(0),
    requestId: "r",
    lane: undefined,
    client: clientOf(incoming, () => false),
  };
  const status = await new Promise((resolve) => {
    const reply = {
      send: ({ status }: { status: number }) => resolve(status),
      stream: resolve,
      whenGone: () => undefined,
    };
    const pick = (tried: ReadonlySet<Upstream>) => [dead, live].find((one) => !tried.has(one));
    new Forwarding(reply, outgoing, { whenNone: "overloaded", pick }, new HedgeBudget()).start();
  });
  expect(status).toBe(201);
});
