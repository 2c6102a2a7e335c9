// A newer release must read what this one has written.
import { join } from "node:path";
import { expect, it } from "vitest";
import { readMachine } from "../../src/cluster-machine/join/machine.ts";
import { tokenIn } from "../../src/cluster-machine/join/token.ts";

it("reads a machine's file of format 1", () => {
  expect(readMachine(join(import.meta.dirname, "golden"))).toEqual({
    format: 1,
    nodeId: "node-4f2a9c",
    host: "10.0.0.4",
    peers: { "node-07b1e3": "10.0.0.2:8101" },
    replaces: "node1",
    accountsAt: "node-4f2a9c",
    hasVoted: true,
  });
});

it("reads a token of format 1", () => {
  const [authority, secret] = ["a".repeat(43), "b".repeat(43)];
  expect(tokenIn(`qbjoin1/10.0.0.1:8100/node-4f2a9c/${authority}/${secret}/71c645`)).toEqual({
    address: { host: "10.0.0.1", port: 8100 },
    nodeId: "node-4f2a9c",
    authority,
    secret,
  });
});
