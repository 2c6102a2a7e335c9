// An operator's scripts: commands and routes, one after the other.

import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Balance, BetPlaced, FixtureDetail, Multiple } from "@quorumbook/client";
import type { Site } from "./site.ts";
import { DAY, fieldsOf, json, timeIn, type Uses } from "./use.ts";

/** Runs a command, and returns the fields of its JSON. */
const prints = (words: string) => async (site: Site) => fieldsOf(await json(site, ...words.split(" ")));

async function asAnn<Answer>(site: Site, route: string, body?: object): Promise<Answer> {
  site.tokens["ann"] ??= await site.signIn("ann", "register");
  return site.call<Answer>(route, site.tokens["ann"], body);
}

async function balance(site: Site): Promise<number> {
  return (await asAnn<Balance>(site, "GET /api/balance?consistency=linearizable")).balance;
}

async function marketOf(site: Site, ref: string): Promise<number> {
  const { items } = await site.call<{ items: FixtureDetail[] }>(
    "GET /api/fixtures?competition=Cup",
    site.admin,
  );
  return items.find((fixture) => fixture.ref === ref)?.gameIds[0] ?? 0;
}

export const MATCH_DAY: Uses = {
  "a program posts a sheet to the route": async (site) => {
    const rows = ["a,Cup,Ants,Bees", "b,Cup,Cats,Dogs"].map((row) => `${row},${timeIn(DAY)},1x2,2 3.4 3.6\n`);
    const sheet = `ref,competition,home,away,startsAt,type,odds\n${rows.join("")}`;
    return fieldsOf(await site.call("POST /api/fixtures", site.admin, sheet));
  },
  "a customer asks to deposit, and the cashier confirms it": async (site) => {
    await asAnn(site, "POST /api/deposits", { amount: 20_000 });
    return { fields: await prints("payment confirm 1 --reference in-1")(site), balance: await balance(site) };
  },
  "she places a single and a double": async (site) => {
    const [a, b] = [await marketOf(site, "a"), await marketOf(site, "b")];
    const single = await asAnn<BetPlaced>(site, "POST /api/bets", {
      gameId: a,
      outcome: "opt1",
      stake: 1000,
      odds: 2,
    });
    const legs = [a, b].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 2 }));
    const double = await asAnn<{ multiple: Multiple }>(site, "POST /api/multiples", { stake: 500, legs });
    return { fields: fieldsOf({ single, double }), balance: await balance(site) };
  },
  "a trader suspends all matches": prints("suspend a b --reason Fog"),
  "he resumes them": prints("resume a b"),
  "he lists fixtures": prints("fixtures Ants"),
  "he shows the markets": prints("markets a"),
  "he enters a result, which pays the single": async (site) => {
    const sheet = `ref,competition,home,away,startsAt\na,Cup,Ants,Bees,${new Date().toISOString()}\n`;
    await site.call("POST /api/fixtures", site.admin, sheet);
    await site.run(["score", "a", "2-0", "--half-time", "1-0"]);
    return balance(site);
  },
  "he corrects it, which takes the money back": async (site) => {
    await site.run(["score", "a", "0-2", "--half-time", "0-1", "--reason", "Sides swapped"]);
    return balance(site);
  },
  "support looks up the bet": prints("bet show 1"),
  "support limits the customer": prints("customer terms ann --stake-max 50.00 --reason Sharp"),
  "an admin changes a rule": prints('rules set {"welcome":{"amount":500}} --reason Spring'),
  "he makes a key, with which a feed sets prices": async (site) => {
    const { key } = await json<{ key: string }>(site, "keys", "create", "feed", "--scope", "prices");
    return fieldsOf(
      await site.call(`PUT /api/games/${await marketOf(site, "b")}/prices`, key, { odds: [2.1, 3.3, 3.5] }),
    );
  },
  // A release may add columns after `logIndex`, where they move no other.
  "the accountant gets the day's report": async (site) =>
    /^.*logIndex/.exec(await site.run(["report", "--locale", "en"]))?.[0].split(","),
};

export const NIGHT: Uses = {
  "a monitor reads the nodes": async (site) => {
    const nodes = await json<{ nodeId: string; role: string }[]>(site, "cluster", "status");
    return nodes.map(({ nodeId, role }) => ({ nodeId, role }));
  },
  "a job makes a backup": prints("backup book.backup"),
  "it verifies the backup": prints("verify book.backup"),
  "the stopped node's log is read": async (site) => {
    await site.stop();
    return (await site.run(["log", "our data/node1", "--json"])).includes('"placeMultiple"');
  },
  "the backup is restored in place of the data, and the book starts": async (site) => {
    rmSync(join(site.folder, "our data"), { recursive: true });
    await site.run(["restore", "book.backup", "--no-start"]);
    await site.start();
    return (await site.call<{ items: unknown[] }>("GET /api/admin/payments", site.admin)).items.length;
  },
};
