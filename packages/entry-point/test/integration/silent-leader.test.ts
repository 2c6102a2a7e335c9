import { waitFor } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { gatewayTo, StandIn } from "../support/stand-ins.ts";

/** The gateway takes no node for silent during these tests, so only a successor can move a bet. */
const SILENT_MS = 600_000;

test("a bet that waits at a silent leader goes to its successor with its key, and nowhere before", async () => {
  const nodes = [new StandIn("a", 1), new StandIn("b", 0), new StandIn("c", 0)] as const;
  const [a, b, c] = nodes;
  const { bet } = await gatewayTo(nodes, SILENT_MS);
  expect(await bet("first")).toBe("201 a first");
  let probes = 0;
  b.server.on("request", () => probes++);
  a.isHung = true;
  const waiting = bet("second");
  // A node that nobody uses gets a probe every three seconds, and the bet would time out after seven.
  await waitFor(() => probes >= 10);
  expect([...b.bets, ...c.bets]).toEqual([]);
  b.term = 2;
  expect(await waiting).toBe("201 b second");
  expect(c.bets).toEqual([]);
});
