import { expect, test } from "vitest";
import { finish } from "../multiples/multiples-desk.ts";
import { restored } from "../rules/edges.ts";
import { clubDesk, table } from "./club-desk.ts";

test("a disabled member leaves every table until they are enabled, but keeps a season that had ended", async () => {
  const desk = clubDesk();
  desk.place(1, 1, 1_000);
  desk.place(1, 3, 3_000, "bob");
  finish(desk, 1, 1, 0);
  const disable = (disabled: boolean) =>
    desk.accept("setMemberDisabled", { userId: "alice", disabled }).changed;
  const firsts = () => [
    table(desk, 1)[0],
    table(desk, 1, { only: [1] })[0],
    desk.book.results.table()[0]?.userId,
  ];
  const [before, revision] = [firsts(), desk.book.club.revision];
  expect([disable(true), disable(true)]).toEqual([true, false]);
  expect(firsts()).toEqual(["1 bob -3000", "1 bob -3000", "bob"]);
  expect(desk.book.club.revision).not.toBe(revision);
  expect((await restored(desk)).club.disabledMembers()).toEqual(["alice"]);
  disable(false);
  expect(firsts()).toEqual(before);
  desk.accept("startSeason", { season: 2 });
  disable(true);
  expect(table(desk, 1)[0]).toBe("1 alice 1000");
  expect(desk.answer("setMemberDisabled", { userId: "nobody", disabled: true })).toBe("invalid_request");
});
