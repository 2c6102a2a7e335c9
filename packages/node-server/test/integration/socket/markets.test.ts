import { assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { MatchDay } from "../../support/match-day.ts";
import { freshKey, startMemoryNode, type TestNode } from "../../support/memory-node.ts";
import { SocketClient } from "../support/socket-client.ts";

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  node = await startMemoryNode({ rules: {} });
  day = new MatchDay(node);
});
afterAll(() => node.close());

const PERSONAL = ["betWaiting", "betConfirmed", "betRejected", "betSettled", "balanceChanged"];

async function connect(first: object, answer: string) {
  const client = await SocketClient.connect(await node.port());
  onTestFinished(() => client.terminate());
  const { index } = await client.ask(first, answer);
  /** Fails unless a stream that resumes from the start gets the same messages. */
  const expectReplay = async (types: readonly string[]): Promise<void> => {
    const { client: resumed } = await connect({ ...first, from: index }, answer);
    await Promise.all([client.settled(), resumed.settled()]);
    assertNo("gap in a stream", () =>
      expect(resumed.of(...types)).toEqual(
        client.of(...types).map((message) => ({ ...message, replay: true })),
      ),
    );
  };
  return { client, expectReplay };
}

const signIn = async (user: string, more = {}) =>
  connect({ type: "authenticate", token: await node.token(user), ...more }, "authenticated");

describe("the WebSocket", () => {
  it("sends fixtures to followers of any games, and prices with their version", async () => {
    const { result } = await day.open();
    const { client, expectReplay } = await connect({ type: "subscribe", games: [result] }, "subscribed");
    const { fixtureId } = await day.open();
    await day.admin("PUT", `/api/games/${result}/prices`, { odds: [2, 3, 4] });
    await client.next("oddsChanged", { priceVersion: 2 });
    expect(client.of("fixtureChanged", "gameCreated")).toMatchObject([{ fixture: { id: fixtureId } }]);
    await expectReplay(["fixtureChanged", "gameCreated", "oddsChanged"]);
  });

  it("sends the decision of each waiting bet under its own key, also when one tick decides many", async () => {
    const live = { startsAt: day.time(), inPlay: true, delayMs: 5_000 };
    const { result, total } = await day.open(live);
    const { result: stopped } = await day.open({ ...live, participants: ["Leeds", "Everton"] });
    const { client, expectReplay } = await signIn("ann");
    const bob = await signIn("bob");
    const bets = [result, total, stopped].map((gameId) => ({
      type: "placeBet",
      requestId: freshKey(),
      gameId,
      outcome: "opt1",
      stake: 3_000,
      odds: 1.9,
      accept: "any",
    }));
    for (const bet of bets) {
      await client.ask(bet, "betWaiting", { requestId: bet.requestId, decideAt: day.time(5_000) });
      await day.bet("bob", result, "opt2", 100);
    }
    const { client: late } = await signIn("ann", { from: 9_000_000 });
    expect((await late.next("personalSnapshot"))["waiting"]).toMatchObject(
      bets.map(({ requestId, gameId }) => ({ requestId, gameId })),
    );
    await late.ask(bets[0]!, "betWaiting", { replay: true });

    await day.admin("POST", `/api/games/${stopped}/suspend`);
    await day.pass(5_000);
    await client.settled();
    expect(client.of("betConfirmed", "betRejected", "balanceChanged")).toMatchObject([
      { cause: "welcome" },
      { requestId: bets[0]!.requestId, game: { id: result } },
      { requestId: bets[1]!.requestId, game: { id: total } },
      { requestId: bets[2]!.requestId, code: "betting_closed" },
      { type: "balanceChanged", balance: 4_000, openStake: 6_000 },
    ]);
    // A replay must show the odds of that time, not these.
    for (const gameId of [result, total]) await day.admin("POST", `/api/games/${gameId}/suspend`);
    await expectReplay(PERSONAL);
    await bob.expectReplay(PERSONAL);
  });

  it("sends the balance once, after all bets that one score settles", async () => {
    const { path, result, total } = await day.open({ startsAt: day.time(), inPlay: true });
    await day.bet("cyd", result);
    await day.bet("cyd", total);
    const { client, expectReplay } = await signIn("cyd");
    await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [2, 0] } });
    await client.next("balanceChanged");
    await expectReplay(PERSONAL);
    expect(client.of(...PERSONAL)).toMatchObject([
      { bet: { grade: "won" } },
      { bet: { grade: "halfLost" } },
      { balance: 10_450, openStake: 0 },
    ]);
  });

  it("sends a replacement bet without the admin's key", async () => {
    const { result } = await day.open();
    const { id } = (await day.bet("dee", result)).body["bet"] as { id: number };
    const { client, expectReplay } = await signIn("dee");
    await day.admin("POST", `/api/admin/bets/${id}/void`, { odds: 1.5, reason: "Wrong price" });
    expect(await client.next("betConfirmed")).not.toHaveProperty("requestId");
    await expectReplay(PERSONAL);
  });
});
