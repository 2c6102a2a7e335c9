// Whose WebSockets the entry point closes, so that their clients come back at another node.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { gatewayTo, StandIn } from "../support/stand-ins.ts";
import { HEDGES_AT_ONCE } from "../../src/hedge-budget.ts";

/** Three nodes that count their probes, and a client of each. */
async function threeClients() {
  const nodes = ["a", "b", "c"].map((name) => new StandIn(name, 0));
  const probes = new Map<StandIn, number>();
  for (const node of nodes) {
    node.server.on("request", () => probes.set(node, (probes.get(node) ?? 0) + 1));
    node.server.on("upgrade", (_request, socket: Socket) => {
      node.streams.push(socket.on("error", () => socket.destroy()));
      socket.write(
        `HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nNode: ${node.name}\r\n\r\n`,
      );
    });
  }
  const { gateway } = await gatewayTo(nodes);
  const open = new Set<string>();
  async function enter(): Promise<string> {
    const socket = connect(gateway.port, "127.0.0.1").on("error", () => socket.destroy());
    onTestFinished(() => void socket.destroy());
    socket.write("GET /ws HTTP/1.1\r\nHost: book\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
    const [, name = ""] = /Node: (\w)/.exec(String(await once(socket, "data"))) ?? [];
    open.add(name);
    socket.resume().once("close", () => open.delete(name));
    return name;
  }
  while (open.size < nodes.length) await enter();
  /** Waits until the gateway has asked this node so many more times. It asks four times a second. */
  async function probed(node: StandIn, times: number): Promise<void> {
    const wanted = probes.get(node)! + times;
    await expect.poll(() => probes.get(node)).toBeGreaterThanOrEqual(wanted);
  }
  return {
    nodes: nodes as [StandIn, StandIn, StandIn],
    served: () => [...open].toSorted().join(""),
    enter,
    probed,
  };
}

// A removed node says that it is starting, like one that waits to join.
it.each(["cut-off", "halted", "starting"] as const)(
  "moves the clients of a node that is %s to a ready one, and no others",
  async (state) => {
    const { nodes, served, enter } = await threeClients();
    expect(served()).toBe("abc");
    nodes[1].unready = state;
    await expect.poll(served).toBe("ac");
    expect([await enter(), await enter()].toSorted()).toEqual(["a", "c"]);
  },
);

it("moves nobody while no node is ready, nor when the nodes recover one after the other", async () => {
  const { nodes, served, probed } = await threeClients();
  for (const node of nodes) node.unready = "cut-off";
  await probed(nodes[0], 9);
  expect(served()).toBe("abc");
  nodes[0].unready = undefined;
  await probed(nodes[1], 2);
  for (const node of nodes) node.unready = undefined;
  await probed(nodes[2], 8);
  expect(served()).toBe("abc");
});

it("refuses clients' hedges beyond the budget, and no other bet", async () => {
  const { bet } = await gatewayTo([new StandIn("a", 1)]);
  const hedge = (key: number) => bet(`key-${key}`, "/api/bets", { headers: { "book-hedge": "1" } });
  const hedges = (count: number) => Promise.all([...Array(count).keys()].map(hedge));
  expect((await hedges(HEDGES_AT_ONCE)).join()).not.toContain("503");
  await expect.poll(async () => (await hedges(64)).join()).toContain('"overloaded"');
  expect(await bet("key")).toMatch(/^20/);
});
