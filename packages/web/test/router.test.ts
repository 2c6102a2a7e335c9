import { expect, test } from "vitest";
import { type Route, parsePath } from "../src/page/router.ts";

test.each<[string, Route]>([
  ["/", { page: "games" }],
  ["/matches", { page: "games" }],
  ["/games/12", { page: "game", gameId: 12 }],
  ["/games/12/draw", { page: "draw", gameId: 12 }],
  ["/matches/7/", { page: "match", fixtureId: 7 }],
  ["/settings", { page: "settings" }],
  ["/draw", { page: "draw", gameId: null }],
  ["/honours", { page: "honours" }],
  ["/members/17", { page: "member", userId: "17" }],
  ["/bets", { page: "bets" }],
  ["/account", { page: "account" }],
  ["/admin", { page: "admin" }],
  ["/admin/", { page: "admin" }],
  ["/admin/games/3", { page: "admin" }],
  ["/admin/audit", { page: "admin" }],
  ["/cluster", { page: "cluster" }],
  ["/login", { page: "login" }],
])("%s is a page", (path, route) => {
  expect(parsePath(path)).toEqual(route);
});

test.each([
  "/games",
  "/games/0",
  "/games/-1",
  "/games/1e3",
  "/games/12/x",
  "/games/0/draw",
  "/games/12/draw/1",
  "/draw/1",
  "/matches/7/draw",
  "/nothing",
  "/bets/1",
])("%s is not a page", (path) => {
  expect(parsePath(path)).toEqual({ page: "not-found" });
});
