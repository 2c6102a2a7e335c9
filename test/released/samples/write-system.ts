// Has the programs of a release write their samples.

import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { outputOf, testFetch, waitFor } from "@quorumbook/test-support";
import { installSqlServer } from "../../../packages/auth-server/test/integration/sql-server.ts";
import type { Site } from "../usage/site.ts";
import { backUpToFolder, bet, playDouble, playSingles, show, signUp } from "./play.ts";
import { type Sample, sampleOf, type Samples } from "./sample.ts";

const SETTINGS = "QUORUMBOOK_NODES=1\nQUORUMBOOK_FUND=5000000\n";
const FOLDER = /^(?:quorumbook\.env|data\b)/;

/** Each gets a site of its own. */
export const SYSTEM_WRITERS = { oneMachine, onNats, withMariaDb, clusterMachine, club, operator };

async function oneMachine(site: Site): Promise<Samples> {
  site.write("quorumbook.env", SETTINGS);
  await play(site);
  const first = await show(site);
  await site.stop();
  const log = sampleOf(site.folder, FOLDER, first);

  site.write("quorumbook.env", SETTINGS + (await site.run(["backup-key", "backup.key"])));
  mkdirSync(join(site.folder, "backup"));
  backUpToFolder(site);
  await site.start();
  await bet(site, "bob");
  await site.run(["snapshot"]);
  await site.run(["backup", "book.backup"]);
  const file = sampleOf(
    site.folder,
    /^(?:quorumbook\.env|backup\.key|book\.backup|archive\b)/,
    await show(site),
  );

  await signUp(site, "cat");
  await bet(site, "cat");
  const last = await show(site);
  await backupHasAll(site);
  await site.crash();
  return {
    log,
    crash: sampleOf(site.folder, /^(?:quorumbook\.env|data\b|backup(?:\/|$))/, last),
    "backup file": file,
    "continuous backup": sampleOf(site.folder, /^(?:quorumbook\.env|backup\b)/, last),
  };
}

async function onNats(site: Site): Promise<Samples> {
  site.write("quorumbook.env", SETTINGS);
  await play(site, "--nats");
  await site.run(["snapshot"]);
  await bet(site, "bob");
  const shown = await show(site);
  await site.stop();
  // Without the node's own folder, the book can only come from the stream and the bucket.
  return { nats: sampleOf(site.folder, /^(?:quorumbook\.env|data(?!\/node1))/, shown) };
}

async function withMariaDb(site: Site): Promise<Samples> {
  const server = await installSqlServer();
  try {
    await server.start();
    const url = new URL(await server.newDatabase());
    site.env["DATABASE_URL"] = url.href;
    site.write("quorumbook.env", SETTINGS);
    await play(site);
    const shown = await show(site);
    await site.stop();
    const place = ["--host", url.hostname, "--port", url.port, "--user", url.username, url.pathname.slice(1)];
    site.write("accounts.sql", await outputOf(["mariadb-dump", "--no-defaults", "--hex-blob", ...place]));
    return { mariadb: sampleOf(site.folder, /^(?:quorumbook\.env|accounts\.sql|data\b)/, shown) };
  } finally {
    await server.remove();
  }
}

async function clusterMachine(site: Site): Promise<Samples> {
  await site.run("init --cluster 127.0.0.2 --feeds none --yes".split(" "));
  // A club's own rules would ask for invitations, and pay an allowance as time passes.
  const lines = readFileSync(join(site.folder, "quorumbook.env"), "utf8").split("\n");
  const own = lines.filter((line) => !/^QUORUMBOOK_(?:RULES|REGISTRATION|FUND|ADMIN)=/.test(line));
  site.write("quorumbook.env", `${own.join("\n")}\nQUORUMBOOK_FUND=5000000\n`);
  await play(site);
  const shown = await show(site);
  await site.stop();
  return { "cluster machine": sampleOf(site.folder, FOLDER, shown) };
}

async function club(site: Site): Promise<Samples> {
  return { "init of a club": await settingsOf(site, "--name Rovers --currency GBP --feeds none") };
}

async function operator(site: Site): Promise<Samples> {
  return {
    "init of an operator": await settingsOf(
      site,
      "--kind operator --currency JPY --domain none --bankroll 9000000 --backup none",
    ),
  };
}

/** What it shows are the rules that `init` has set. */
async function settingsOf(site: Site, options: string): Promise<Sample> {
  // It runs without the site's environment, which it would save.
  const init = [process.execPath, site.program, "init", ...options.split(" "), "--yes"];
  await outputOf(init, { cwd: site.folder, env: { HOME: site.folder } });
  const { QUORUMBOOK_RULES = "" } = parseEnv(readFileSync(join(site.folder, "quorumbook.env"), "utf8"));
  await site.start();
  const rules = await site.call<Record<string, unknown>>("GET /api/rules", site.admin);
  const shown = Object.keys(JSON.parse(QUORUMBOOK_RULES) as object).map((name) => [name, rules[name]]);
  return sampleOf(site.folder, /^quorumbook\.env$/, Object.fromEntries(shown));
}

async function play(site: Site, ...options: readonly string[]): Promise<void> {
  await site.start(...options);
  await playSingles(site);
  await playDouble(site);
}

async function backupHasAll(site: Site): Promise<void> {
  const since = performance.now();
  await waitFor("the backup has every bet and account", async () => {
    const waitedMs = performance.now() - since;
    type Node = { backup?: { ageMs: { book?: number; accounts?: number } } };
    const headers = { "book-details": "1", authorization: `Bearer ${site.admin}` };
    const response = await testFetch(`http://127.0.0.1:${site.port}/api/cluster`, { headers });
    const { nodes } = (await response.json()) as { nodes: Node[] };
    const { book = Infinity, accounts = Infinity } = nodes[0]?.backup?.ageMs ?? {};
    return Math.max(book, accounts) < waitedMs;
  });
}
