import { expect, test } from "vitest";
import { channels, crestOf, clubs, deepColour } from "../../src/colours/crest.ts";
import { contrast, ownerColours } from "../../src/colours/owner-colours.ts";

const WHITE = [255, 255, 255];
const STEPS = ["00", "33", "80", "cc", "ff"];
const COLOURS = STEPS.flatMap((red) =>
  STEPS.flatMap((green) => STEPS.map((blue) => `#${red}${green}${blue}`)),
);

test("prices and the header can be read in any colour of an owner", () => {
  const weak = COLOURS.filter((colour) => {
    const token = (name: string) => ownerColours(colour)[`--owner${name}`] ?? [];
    const pairs = [
      [token(""), token("-soft")],
      [token(""), WHITE],
      [token("-dark"), token("-dark-soft")],
      [token("-band"), WHITE],
    ] as const;
    return pairs.some(([text, ground]) => contrast(text, ground) < 4.5);
  });
  expect(weak).toEqual([]);
});

test("a crest and a scoreboard can be read in any colours of a club", () => {
  const weak = COLOURS.filter((colour) => {
    clubs.value = new Map([["Club", { colours: [colour, "#ffffff"] }]]);
    const board = deepColour({ name: "Club" }).match(/\d+/g)?.map(Number) ?? [];
    return (
      contrast(channels(crestOf({ name: "Club" }).letters), channels(colour)) < 4.5 ||
      contrast(board, WHITE) < 7
    );
  });
  expect(weak).toEqual([]);
});

test("a crest takes its letters from the name, without the club's legal form", () => {
  expect(
    ["AFC Bournemouth", "1. FC Köln", "West Ham United"].map((name) => crestOf({ name: name }).code),
  ).toEqual(["BOU", "KÖL", "WHU"]);
});
