// @module-tag long
// The demo's bettors, against a system that stops while their bets are pending.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { DemoLoad } from "../../src/demo/demo-load.ts";

/** Longer than a bettor waits before asking again. */
const QUIET_MS = 700;

const GAME = { id: 1, fixtureId: 1, status: "open", outcomes: [{ key: "opt1", odds: 2 }] };

describe("the demonstration's bettors", () => {
  it("stop sending once closed, even with a bet pending", async () => {
    let [bets, asked] = [0, 0];
    const server = createServer((request, response) => {
      asked += 1;
      const path = request.url ?? "";
      if (path === "/api/bets") bets += 1;
      const answer = path.startsWith("/api/auth")
        ? { accessToken: "t", expiresIn: 900 }
        : path === "/api/bets"
          ? { code: "no_leader" }
          : { id: 1, games: [], items: [{ ref: "demo:1", main: GAME }] };
      const status = path === "/api/bets" ? 503 : 201;
      request.resume();
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(answer));
    });
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const errors: unknown[] = [];
    const load = new DemoLoad(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, (error) =>
      errors.push(error),
    );
    try {
      await load.start();
      await expect.poll(() => bets).toBeGreaterThan(0);
      load.close();
      // Requests that were on their way may still arrive.
      const askedWhileWatching = async () => {
        const before = asked;
        await sleep(QUIET_MS);
        return asked - before;
      };
      await expect.poll(askedWhileWatching).toBe(0);
      expect(errors).toEqual([]);
      expect(load.figures.running).toBe(false);
    } finally {
      load.close();
      server.closeAllConnections();
      server.close();
    }
  });
});
