import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, connect, createServer, type Server, Socket } from "node:net";
import { testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { Detour, serveDetour } from "../../src/cluster-machine/join/detour.ts";
import { splice } from "../../src/lib/splice.ts";

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

async function member(name: string) {
  const state = { isReady: false };
  const server = createHttpServer((_, answer) =>
    answer.writeHead(state.isReady ? 200 : 503, { connection: "close" }).end(name),
  );
  const own = await portOf(server);
  const port = await portOf(
    createServer(
      (socket) =>
        void serveDetour(
          socket.on("error", () => {}),
          own,
        ),
    ),
  );
  return Object.assign(state, { address: String(port) });
}

it("leads to a member that is ready, leaves one that is not, and otherwise says that nothing was done", async () => {
  const [one, two] = [await member("one"), await member("two")];
  let others = [one.address, two.address];
  const detour = await Detour.open({
    others: () => others,
    dial: async (port) => connect(Number(port), "127.0.0.1").on("error", () => {}),
  });
  onTestFinished(() => detour.close());
  const ask = async () => await (await testFetch(`http://${detour.address}/`)).text();
  expect(await ask()).toContain("nothing was done");
  two.isReady = true;
  await expect.poll(ask).toBe("two");
  [one.isReady, two.isReady] = [true, false];
  await expect.poll(ask).toBe("one");
  others = [two.address];
  expect(await ask()).toContain("nothing was done");
});

it("closes the other end if a connection has closed just before they are joined", () => {
  const open = new Socket();
  splice(open, new Socket().destroy());
  expect(open.destroyed).toBe(true);
});
