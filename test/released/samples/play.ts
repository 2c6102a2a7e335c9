// What happens in the book of each sample, and what its customers see afterwards.

import { join } from "node:path";
import type { Receipt } from "@quorumbook/betting-core";
import { PASSWORD, Site } from "../usage/site.ts";
import { DAY, timeIn } from "../usage/use.ts";

/** This game never closes, so that any later release can take a bet on it. */
export const OPEN_GAME = 1;
export const STAKE = 100;

/** The fields that are compared. They must keep their values however late the sample is opened. */
const FIELDS = [
  ["id", "username", "role", "balance", "items", "type", "amount"],
  ["gameId", "outcome", "stake", "odds", "status", "potentialPayout", "payout", "legs", "picks"],
].flat();

export interface Customer {
  /** By their routes. */
  readonly responses: Readonly<Record<string, unknown>>;
  /** By their routes. */
  readonly receipts: Readonly<Record<string, Receipt>>;
}

export interface Shown {
  readonly receiptKey: string;
  /** By their names. All have the same password. */
  readonly customers: Readonly<Record<string, Customer>>;
}

/** A site whose port and admin are in its environment, so that they are no part of its files. */
export async function openSite(program: string): Promise<Site> {
  const site = await Site.open(program);
  Object.assign(site.env, {
    PORT: String(site.port),
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
    QUORUMBOOK_RATE_LIMIT: "0",
  });
  return site;
}

/** The settings of a continuous backup have its absolute path, so they are no part of a site's files either. */
export function backUpToFolder(site: Site): void {
  site.env["QUORUMBOOK_BACKUP_URL"] = join(site.folder, "backup");
}

export async function signUp(site: Site, name: string): Promise<void> {
  site.tokens[name] = await site.signIn(name, "register");
  await site.call("POST /api/deposits", site.tokens[name], { amount: 5_000 });
}

export function bet(site: Site, name: string, gameId = OPEN_GAME, outcome = "opt1"): Promise<unknown> {
  const body = { gameId, outcome, stake: STAKE, odds: 1.01, accept: "any" };
  return site.call("POST /api/bets", site.tokens[name] ?? "", body);
}

/** Leaves bets that are open, won, lost and cashed out. */
export async function playSingles(site: Site): Promise<void> {
  for (const question of ["Who wins the league?", "Who wins the cup?"]) {
    const game = { question, category: "real", outcomes: ["Ants", "Bees"], pricing: { margin: 5_000_000 } };
    await site.call("POST /api/games", site.admin, game);
  }
  for (const name of ["ann", "bob"]) await signUp(site, name);
  for (const gameId of [OPEN_GAME, 2]) {
    await bet(site, "ann", gameId, "opt1");
    await bet(site, "bob", gameId, "opt2");
  }
  await site.call("POST /api/bets/2/cash-out", site.tokens["bob"] ?? "", { price: 1, accept: "any" });
  await site.call("POST /api/games/2/close", site.admin, {});
  await site.call("POST /api/games/2/settle", site.admin, { winner: "opt1" });
}

/** Adds two matches, and an open double on them. */
export async function playDouble(site: Site): Promise<void> {
  const rows = ["a,Cup,Ants,Bees", "b,Cup,Cats,Dogs"].map((row) => `${row},${timeIn(DAY)},1x2,2 3.4 3.6\n`);
  const sheet = `ref,competition,home,away,startsAt,type,odds\n${rows.join("")}`;
  await site.call("POST /api/fixtures", site.admin, sheet);
  const legs = [3, 4].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 2 }));
  await site.call("POST /api/multiples", site.tokens["ann"] ?? "", { stake: 1_000, legs });
}

export async function show(site: Site, lists = ["bets", "multiples"]): Promise<Shown> {
  const customers: Record<string, Customer> = {};
  for (const name of Object.keys(site.tokens)) {
    const token = await site.signIn(name, "login");
    const responses: Record<string, unknown> = {};
    const receipts: Record<string, Receipt> = {};
    const read = async (route: string) => {
      const response = await site.call<{ items?: { id: number }[] }>(route, token);
      responses[route] = JSON.parse(JSON.stringify(response, FIELDS));
      return response.items ?? [];
    };
    await read("GET /api/auth/me");
    await read("GET /api/balance?consistency=linearizable");
    await read("GET /api/transactions");
    for (const list of lists)
      for (const { id } of await read(`GET /api/${list}`)) {
        const route = `GET /api/${list}/${id}/receipt`;
        receipts[route] = await site.call<Receipt>(route, token);
      }
    customers[name] = { responses, receipts };
  }
  const { key } = await site.call<{ key: string }>("GET /api/receipt-key", site.admin);
  return { receiptKey: key, customers };
}
