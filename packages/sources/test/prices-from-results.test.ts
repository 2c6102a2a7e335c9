import { readFileSync } from "node:fs";
import { fairChances, fitMatch } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";
import { History } from "../src/sync/modelled-markets.ts";

const season = readFileSync(new URL("../../../examples/season/premier-league-2023-24.csv", import.meta.url));

test("prices from earlier results foresee a real season with a log loss of at most 0.98", async () => {
  const listing = await readSourceFile(season, { zone: "UTC", competition: "League" });
  const history = new History(listing, []);
  const losses = listing.matches.map(({ participants, start, result }) => {
    const { model } = history.modelOf("League", participants, start!.at)!;
    const [home, away] = result!.score!;
    return -Math.log(fairChances(fitMatch(model)!, { type: "1x2" })[1 - Math.sign(home - away)]!);
  });
  expect(losses).toHaveLength(380);
  expect(losses.reduce((sum, loss) => sum + loss) / 380).toBeLessThan(0.98);
});

test("a match's model sees neither its own result nor later ones", async () => {
  const listing = await readSourceFile(season, { zone: "UTC", competition: "League" });
  const { participants, start } = listing.matches[100]!;
  const earlier = { ...listing, matches: listing.matches.filter((match) => match.start!.at < start!.at) };
  const [all, some] = [listing, earlier].map((one) =>
    new History(one, []).modelOf("League", participants, start!.at),
  );
  expect(all).toEqual(some);
});
