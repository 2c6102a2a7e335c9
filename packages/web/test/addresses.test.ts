import { expect, test } from "vitest";
import { readSlipAddress, slipAddress } from "../src/betting/slip-address.ts";
import { listAddress, readListAddress } from "../src/matches/list-address.ts";
import { ANY_TIME } from "../src/matches/match-day.ts";
import { parsePath } from "../src/page/router.ts";

test("every list has an address that leads back to it", () => {
  for (const when of [undefined, "live", "over", ANY_TIME, new Date(2027, 2, 28).getTime()] as const)
    for (const sport of [undefined, "iceHockey"] as const)
      for (const competition of [undefined, "", "2.Liga 26/27 & 100% Süd?#"])
        for (const search of ["", " a+b "]) {
          const filter = { when, sport, competition };
          const url = new URL(listAddress(filter, search), "https://bets.example");
          expect(parsePath(url.pathname)).toEqual({ page: "games" });
          expect(readListAddress(url.pathname, url.search)).toEqual({ filter, search });
        }
});

test("a damaged address of a list shows all matches", () => {
  expect(readListAddress("/sports/constructor", "?day=2027-13-45&%")).toEqual({ filter: {}, search: "" });
});

test("a slip's address gives each valid pick once, and at most 32", () => {
  const picks = Array.from({ length: 40 }, (_, n) => ({ gameId: n + 1, outcome: "opt2" }));
  expect(readSlipAddress(slipAddress(picks).slice("/slip".length))).toEqual(picks.slice(0, 32));
  expect(readSlipAddress("?picks=1-opt2,1-opt2,0-opt1,x,,2-")).toEqual(picks.slice(0, 1));
});
