// Runs the examples against the system.
import { resolve } from "node:path";
import { QuorumbookClient } from "@quorumbook/client";
import { fromSource, outputOf } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";
import { newKey, type World } from "../support/people.ts";

const projectRoot = resolve(import.meta.dirname, "../../../..");

export function examplesSuite(world: () => World): void {
  function run(example: string, args: readonly string[] = [], key = "") {
    const env = { QUORUMBOOK_URL: world().system.origin, QUORUMBOOK_KEY: key };
    return outputOf(fromSource(`examples/${example}/main.ts`, ...args), { cwd: projectRoot, env });
  }

  describe("the example of the client", () => {
    it("places a bet", async () => {
      await world().game({ question: "Does the example work?" });
      const out = await run("place-a-bet");
      expect(out).toMatch(/^accepted \{/);
      expect(out).toContain("stake: 100");
    });
  });

  describe("the example of a feed", () => {
    it("moves prices with its key until a trader takes over or the market closes", async () => {
      const { http, token } = world().admin;
      const { commands } = new QuorumbookClient({ url: world().system.origin, key: token });
      const competition = newKey();
      const markets = [1.5, 2.5].map((line) => ({ type: "total", line, pricing: { odds: [1.9, 1.9] } }));
      const fixture = {
        ref: competition,
        competition,
        participants: ["A", "B"],
        startsAt: "2099-01-01T15:00:00Z",
        markets,
      };
      const imported = await http.post<{ items: [{ gameIds: [number, number] }] }>("/api/fixtures", {
        fixtures: [fixture],
      });
      const [traded, closing] = imported.body.items[0].gameIds;
      const created = await http.post<{ key: string }>("/api/auth/keys", { name: "Feed", scope: "prices" });

      await world().catchUp();
      const feed = run("price-feed", ["--competition", competition], created.body.key);
      await expect.poll(async () => (await world().read(closing)).version).toBeGreaterThan(2);
      expect(await commands.setPrices(traded, { odds: [1.5, 2.5] })).toMatchObject({ ok: true });
      await world().act(closing, "close");

      expect(await feed).toMatch(
        /^Feeding 2 markets.\n.*Total 1.5: a trader has taken over.\nChanged \d+ prices/,
      );
      expect((await world().read(traded)).outcomes).toMatchObject([{ odds: 1.5 }, { odds: 2.5 }]);
      expect(await world().read(closing)).toHaveProperty("pricesValidUntil");
    });
  });
}
