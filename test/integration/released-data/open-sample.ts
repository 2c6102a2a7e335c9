// Opens or restores a sample of a release's data with today's code, and compares it with what that release showed.
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as core from "@quorumbook/betting-core";
import { openBookmaker as openInFile } from "@quorumbook/betting-core/file";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import type { Balance, Multiple } from "@quorumbook/client";
import * as raft from "@quorumbook/raft-store";
import { assertNo, newFolder, outputOf } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { Pool } from "pg";
import { expect, onTestFinished } from "vitest";
import { installSqlServer } from "../../../packages/auth-server/test/integration/sql-server.ts";
import { backUpToFolder, bet, OPEN_GAME, openSite, type Shown, STAKE } from "../../released/samples/play.ts";
import { DATA_FILE, type Sample, type Samples, unpackSample } from "../../released/samples/sample.ts";
import { customersOf, openReplicated, storageIn } from "../../released/samples/write-library.ts";
import { releasesWith, storedText } from "../../released/releases.ts";
import type { Site } from "../../released/usage/site.ts";
import { newDatabase, programOf } from "../postgres/servers.ts";

type Opener = (sample: Sample, release: string) => Promise<void>;

/** Every sample of every release. */
export const SAMPLES = releasesWith(DATA_FILE).flatMap((release) =>
  Object.entries(JSON.parse(storedText(release, DATA_FILE)) as Samples).map(([kind, sample]) => ({
    release,
    kind,
    open: () => OPENERS[kind]!(sample, release),
  })),
);

const OPENERS: Readonly<Record<string, Opener>> = {
  log: system((site) => site.start()),
  crash: system((site) => {
    if (existsSync(join(site.folder, "backup"))) backUpToFolder(site);
    return site.start();
  }),
  halted: system(async (site) => {
    await site.start();
    // The entry that halted the book corrected a start, which had made this pick void.
    const { legs } = await site.call<Multiple>("GET /api/multiples/1", await site.signIn("ann", "login"));
    expect(legs.map(({ picks }) => picks[0]?.grade)).toEqual([undefined, undefined]);
  }),
  "backup file": system(async (site) => {
    // The backups of the first release have neither accounts nor keys, so its operator kept the folder `auth`.
    const hasKey = existsSync(join(site.folder, "backup.key"));
    const flags = hasKey ? ["--key", "backup.key"] : ["--accept-gaps"];
    await site.run(["restore", "book.backup", "--no-start", "--without-settings", ...flags]);
    if (!hasKey) cpSync(join(site.folder, "auth"), join(site.folder, "data/auth"), { recursive: true });
    await startRestored(site);
  }),
  "continuous backup": system(async (site) => {
    backUpToFolder(site);
    await site.run(["restore", join(site.folder, "backup"), "--key", "backup.key", "--no-start"]);
    await startRestored(site);
  }),
  nats: system(async (site, release) => {
    await site.start("--nats");
    // The first release made a stream that cannot be purged, and its operator must learn that.
    expect((await site.run(["status"])).includes("only grows")).toBe(release.startsWith("0.1.0"));
  }),
  mariadb: system(async (site) => {
    const server = await installSqlServer();
    onTestFinished(() => site.stop().then(() => server.remove()));
    await server.start();
    const url = await server.newDatabase();
    const connection = await server.connect(`${url}?multipleStatements=true`);
    await connection.query(readFileSync(join(site.folder, "accounts.sql"), "utf8"));
    await connection.end();
    site.env["DATABASE_URL"] = url;
    await site.start();
  }),
  "cluster machine": system((site) => site.start()),
  "init of a club": settings,
  "init of an operator": settings,

  "saved bookmaker": library((folder) => core.loadBookmaker(readFileSync(join(folder, "book.bin")))),
  "bookmaker's file": library((folder) => openInFile({ file: join(folder, "club.book") })),
  "bookmaker's storage": library((folder) => core.openStoredBookmaker({ storage: storageIn(folder) })),
  "replicated bookmaker": library((folder) => openReplicated(core, raft, folder)),
  "bookmaker in PostgreSQL": library(async (folder) => {
    const { url } = await newDatabase();
    await outputOf([programOf("psql"), "--set=ON_ERROR_STOP=1", "--file", join(folder, "book.sql"), url]);
    const pool = new Pool({ connectionString: url });
    onTestFinished(() => pool.end());
    return core.openStoredBookmaker({ storage: await postgresStorage(pool) });
  }),
};

async function siteWith(sample: Sample): Promise<Site> {
  const site = await openSite(builtProgram("main"));
  onTestFinished(() => site.close());
  unpackSample(sample, site.folder);
  return site;
}

/** A restore that may lack more than a minute suspends the markets, unless the book's version is too old to notice it. */
async function startRestored(site: Site): Promise<void> {
  await site.start();
  const route = `/api/games/${OPEN_GAME}`;
  const { status } = await site.call<{ status: string }>(`GET ${route}?consistency=linearizable`, site.admin);
  if (status === "suspended") await site.call(`POST ${route}/resume`, site.admin, {});
}

async function settings(sample: Sample): Promise<void> {
  const site = await siteWith(sample);
  site.env["QUORUMBOOK_NODES"] = "1";
  // These files open a new book, which needs a bankroll and a decision about its backup if it has a cashier.
  site.env["QUORUMBOOK_BANKROLL"] = "100000000";
  site.env["QUORUMBOOK_NO_BACKUP"] = "1";
  await site.start();
  expect(await site.call("GET /api/rules", site.admin)).toMatchObject(sample.shown as object);
}

/** Each customer must log in, and see what they saw before. Then the book must take one more bet. */
function system(start: (site: Site, release: string) => Promise<unknown>): Opener {
  return async (sample, release) => {
    const { customers, receiptKey } = sample.shown as Shown;
    const site = await siteWith(sample);
    await start(site, release);
    const { key } = await site.call<{ key: string }>("GET /api/receipt-key", site.admin);
    for (const [name, { responses, receipts }] of Object.entries(customers)) {
      const token = (site.tokens[name] = await site.signIn(name, "login"));
      for (const [route, before] of Object.entries(responses)) {
        const now = await site.call(route, token);
        assertNo("lost or doubled write", () =>
          expect(now, `${name}: ${route}`).toMatchObject(before as object),
        );
      }
      for (const [route, before] of Object.entries(receipts)) {
        const now = await site.call<core.Receipt>(route, token);
        expect([now.leafIndex, now.leaf, now.names], route).toEqual([
          before.leafIndex,
          before.leaf,
          before.names,
        ]);
        expect(await core.verifyReceipt(before, receiptKey), route).toMatchObject({ valid: true });
        // A backup without keys gives the book a new one.
        const trusted = "auth" in sample.files ? key : receiptKey;
        expect(await core.verifyReceipt(now, trusted), route).toMatchObject({ valid: true });
      }
    }
    const balance = () =>
      site.call<Balance>("GET /api/balance?consistency=linearizable", site.tokens["ann"]!);
    const before = await balance();
    await bet(site, "ann");
    expect((await balance()).balance).toBe(before.balance - STAKE);
  };
}

/** The customers must have what they had before. Then the open single and double of ann must win. */
function library(open: (folder: string) => Promise<core.Bookmaker | core.StoredBookmaker>): Opener {
  return async (sample) => {
    const folder = newFolder();
    unpackSample(sample, folder);
    const book = await open(folder);
    onTestFinished(async () => void ("close" in book && (await book.close())));
    const customers = await customersOf(book);
    assertNo("lost or doubled write", () => expect(customers).toMatchObject(sample.shown as object));
    for (const match of ["north", "south"]) await book.settle({ match, score: [1, 0] });
    expect((await book.account("ann")).balanceCents).toBe(customers.ann.account.balanceCents + 200 + 2_000);
  };
}
