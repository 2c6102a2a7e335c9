// @module-tag long
// The older rules' bound on the gains of cash-outs, against a search. `QUORUMBOOK_SEED=n` repeats one seed.
import { budget, PATIENCE_MS } from "@quorumbook/test-support/budget";
import { describe, expect, it, onTestFinished } from "vitest";
import { PLAIN_RULES, RECOMMENDED_RULES } from "../../support/operator-rules.ts";
import { MOVES } from "./moves.ts";
import { LoneAdmin, type Setting } from "./search.ts";
import { withoutChecks } from "../../support/without-checks.ts";

const DEFAULT_LIMIT = 200_000;
const OLDER_RULES = { ...RECOMMENDED_RULES, reviewProfit: null, reviewGains: true };
const SEEDS = process.env["QUORUMBOOK_SEED"]
  ? [Number(process.env["QUORUMBOOK_SEED"])]
  : Array.from({ length: budget(3, 60, 1) }, (_, at) => at + 1);

async function search(seed: number, plays: number, setting: Setting): Promise<LoneAdmin> {
  withoutChecks();
  const admin = await LoneAdmin.start(setting);
  onTestFinished(() => admin.close());
  await admin.search(seed, plays, DEFAULT_LIMIT);
  return admin;
}

it.for(SEEDS)(
  "a lone admin takes at most the default limit before an approval (seed %i)",
  { timeout: PATIENCE_MS },
  async (seed) => {
    // Without `pendingMoney`, the bound holds only until a result.
    const hasResults = seed % 3 !== 0;
    const setting = { rules: hasResults ? OLDER_RULES : PLAIN_RULES, hasResults };
    const { best, reached, honestResult, met } = await search(seed, budget(35, 300, 15), setting);
    expect(met.results > 0).toBe(hasResults);
    expect(best.gain, best.requests.join("\n")).toBeLessThanOrEqual(DEFAULT_LIMIT);
    expect(best.gain).toBeGreaterThan(0);
    expect(honestResult).toBe(0);
    const unreached = MOVES.map(({ name }) => name).filter((name) => !reached.has(name));
    expect(unreached, "give the fields of these routes sensible values in moves.ts").toEqual([]);
  },
);

describe("he rigs one leg of a double, and the other gets a true result", { timeout: PATIENCE_MS }, () => {
  const setting = { hasResults: true, routes: /^(?:POST \/api\/multiples|PUT \/api\/games\/:id\/prices)$/ };

  it("without pending money, each result renews the bound", async () => {
    const rules = { ...OLDER_RULES, pendingMoney: false, reviewGains: false, holdSaleGains: true };
    const { best, gainedBy } = await search(1, 400, { ...setting, rules });
    expect(best.gain).toBeGreaterThan(DEFAULT_LIMIT);
    expect(gainedBy).toContain("POST /api/multiples/:id/cash-out");
  });

  it("with it, the same search gains at most the default limit", async () => {
    // `reviewGains` would stop the search far below the bound that is tested here.
    const rules = { ...OLDER_RULES, reviewGains: false };
    const { best, met } = await search(1, budget(30, 400, 30), { ...setting, rules });
    expect(best.gain, best.requests.join("\n")).toBeLessThanOrEqual(DEFAULT_LIMIT);
    expect(best.gain).toBeGreaterThan(DEFAULT_LIMIT / 2);
    expect(Math.min(met.results, met.parts)).toBeGreaterThan(0);
  });
});
