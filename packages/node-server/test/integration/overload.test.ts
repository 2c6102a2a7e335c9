// @module-tag slow
// More bets at once than three nodes can take: they wait or are refused, and none is lost or doubled.
import { assertNo, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { freshKey } from "../support/memory-node.ts";
import { TestCluster } from "./support/cluster.ts";
import { SocketClient } from "./support/socket-client.ts";

/** At each node. Each sends more bets than a connection may have waiting. */
const CONNECTIONS = 1;
const BETS_EACH = 2_000;
/** Repeating what was refused, a client gets it in sooner or later. */
const ROUNDS_MAX = 60;

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ QUORUMBOOK_BANKROLL: "100000000000" });
});
afterAll(() => cluster.stop());

/** Sends a bet for each id, all at once; says of each that was not taken the code, once all are answered. */
async function flood(
  client: SocketClient,
  gameId: number,
  ids: readonly string[],
): Promise<Map<string, unknown>> {
  const from = client.heard.length;
  const bet = { type: "placeBet", gameId, outcome: "opt1", stake: 100, odds: 2, accept: "any" };
  for (const requestId of ids) client.send({ ...bet, requestId });
  const waiting = new Set(ids);
  const refused = new Map<string, unknown>();
  let seen = from;
  const hasAll = async (): Promise<boolean> => {
    for (; seen < client.heard.length; seen += 1) {
      const { type, requestId, code } = client.heard[seen] ?? { type: "" };
      if (type !== "betConfirmed" && type !== "betRejected") continue;
      waiting.delete(String(requestId));
      if (type === "betRejected") refused.set(String(requestId), code);
      else refused.delete(String(requestId));
    }
    return waiting.size === 0;
  };
  await waitFor("each bet is answered", hasAll);
  return refused;
}

describe("three overloaded nodes", () => {
  it("refuse early, keep their leader, and take each repeated bet once", async () => {
    const { leader } = await cluster.roles();
    const pricing = { margin: 100_000_000, virtualStake: 1_000_000_000 };
    const body = { question: "Too many?", category: "real", outcomes: ["yes", "no"], pricing };
    const opened = await leader.ask("POST", "/api/games", { as: "admin", key: freshKey(), body });
    expect(opened.status, JSON.stringify(opened.body)).toBe(201);
    const gameId = opened.body["id"] as number;
    const clients = await Promise.all(
      cluster.nodes.flatMap(({ nodeId, httpPort }) =>
        Array.from({ length: CONNECTIONS }, async (_, at) => {
          const as = `${nodeId}-${at}`;
          await leader.ask("POST", "/api/deposits", { as, key: freshKey(), body: { amount: 10_000_000 } });
          const client = await SocketClient.connect(httpPort);
          client.send({ type: "authenticate", token: await cluster.issuer.token(as, "bettor") });
          await client.next("authenticated");
          return { as, client };
        }),
      ),
    );

    const asked = clients.map(({ client }) => ({
      client,
      ids: Array.from({ length: BETS_EACH }, () => freshKey()),
    }));
    // An election before the flood says nothing about overload.
    const { term } = await (await cluster.roles()).leader.cluster();
    let left = asked;
    let refusedAtFirst: number | undefined;
    const codes = new Set<unknown>();
    for (let round = 0; left.length > 0 && round < ROUNDS_MAX; round += 1) {
      const refused = await Promise.all(left.map(({ client, ids }) => flood(client, gameId, ids)));
      left = left
        .map(({ client }, at) => ({ client, ids: [...(refused[at]?.keys() ?? [])] }))
        .filter(({ ids }) => ids.length > 0);
      for (const each of refused) for (const code of each.values()) codes.add(code);
      refusedAtFirst ??= left.reduce((sum, { ids }) => sum + ids.length, 0);
    }

    expect(left.length, `bets are still refused, with ${[...codes].join(", ")}`).toBe(0);
    const { term: termAfter } = await leader.cluster();
    for (const { as } of clients) {
      const { openStake } = await leader.account(as);
      assertNo("lost or doubled write", () => expect(openStake, as).toBe(BETS_EACH * 100));
    }
    await cluster.commonDigest();
    // On a slow machine some admitted bets time out. A repeat finds their outcome.
    codes.delete("outcome_unknown");
    expect(codes).toEqual(new Set(["overloaded"]));
    expect(refusedAtFirst).toBeGreaterThan(0);
    expect(termAfter).toBe(term);
    for (const { client } of clients) client.terminate();
  });
});
