import { expect, it } from "vitest";
import { flagsOf } from "../src/colours/flags.ts";

const matches = (competition: string, ...pairs: string[]) =>
  pairs.map((pair) => ({ competition, participants: pair.split(" v ") })) as never[];
const CUP = matches(
  "Cup",
  "Czech Republic v Germany",
  "Bosnia and Herzegovina v USA",
  "Côte d'Ivoire v Scotland",
  "Serbia v Northern Ireland",
  "Südkorea v Tahiti",
);

it("gives flags to the countries of a competition of countries, and to no club", () => {
  const flags = flagsOf([...CUP, ...matches("League", "Monaco v Lyon", "Nice v Lille")], () => true);
  expect(Object.fromEntries(flags)).toEqual({
    "Czech Republic": "🇨🇿",
    Germany: "🇩🇪",
    "Bosnia and Herzegovina": "🇧🇦",
    USA: "🇺🇸",
    "Côte d'Ivoire": "🇨🇮",
    Scotland: "🏴󠁧󠁢󠁳󠁣󠁴󠁿",
    Serbia: "🇷🇸",
    Südkorea: "🇰🇷",
  });
});

it("gives none that the device cannot draw", () => {
  expect(flagsOf(CUP, () => false).size).toBe(0);
});
