import { expect, test } from "vitest";
import { Preferences } from "../../src/stores/preferences.ts";

test("the owner's default holds until the reader chooses, even if they choose the standard", () => {
  // An earlier page has saved this without asking.
  const saved = new Map([["quorumbook.odds-format", "decimal"]]);
  const visit = (suggested: string, isPreview = false) => {
    const preferences = new Preferences({
      getItem: (key) => saved.get(key) ?? null,
      setItem: (key, value) => saved.set(key, value),
    });
    preferences.suggest("oddsFormat", suggested, isPreview);
    return preferences.oddsFormat;
  };
  expect([visit("fractional").value, visit("american").value]).toEqual(["fractional", "american"]);
  visit("american").value = "decimal";
  expect([visit("american", true).value, visit("american").value]).toEqual(["american", "decimal"]);
});
