import { expect, test } from "vitest";
import { channels, crestOf, clubs, deepColour } from "../../src/colours/crest.ts";
import { contrast, ownerColours } from "../../src/colours/owner-colours.ts";

const WHITE = [255, 255, 255];
const STEPS = ["00", "33", "80", "cc", "ff"];
const COLOURS = STEPS.flatMap((red) =>
  STEPS.flatMap((green) => STEPS.map((blue) => `#${red}${green}${blue}`)),
);

test("any colour of an owner stays itself, and all text on it or in it can be read", () => {
  const weak = [...COLOURS, "#767676", "#777777"].filter((colour) => {
    const tokens: Record<string, readonly number[]> = ownerColours(colour);
    const token = (name: string) => tokens[`--owner${name}`] ?? [];
    expect(token("-fill")).toEqual(channels(colour));
    const grounds = {
      "": ["-soft", "-bg", "-raised"],
      "-dark": ["-dark-soft"],
      "-ink": ["-fill", "-tint"],
      "-muted": ["-fill", "-tint"],
    };
    return !Object.entries(grounds).every(([text, all]) =>
      all.every((ground) => contrast(token(text), token(ground)) >= 4.5),
    );
  });
  expect(weak).toEqual([]);
});

test("yellow gives neutral text, and not brown", () => {
  const text = ownerColours("#ffcc00")["--owner"];
  expect(Math.max(...text) - Math.min(...text)).toBeLessThan(10);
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
