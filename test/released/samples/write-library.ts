// Has the library of a release write its samples.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Core from "@quorumbook/betting-core";
import type * as InFile from "@quorumbook/betting-core/file";
import type * as InPostgres from "@quorumbook/betting-core/postgres";
import type * as Raft from "@quorumbook/raft-store";
import { freeAddress, outputOf } from "@quorumbook/test-support";
import { Pool } from "pg";
import { findPostgres, startPostgres } from "../../../bench/postgres/postgres.ts";
import { sampleOf, type Samples } from "./sample.ts";

type Book = Core.Bookmaker | Core.StoredBookmaker;

/** The fields that are compared. They must keep their values however late the sample is opened. */
const FIELDS = ["ann", "bob", "account", "bets", "id", "status", "odds", "picks", "pick"].concat(
  ["balance", "stake", "potentialPayout", "payout"].map((name) => `${name}Cents`),
);

/** Each gets the checkout of the release, and an empty folder. */
export const LIBRARY_WRITERS = { saved, inFile, inStorage, replicated, inPostgres };

async function saved(checkout: string, folder: string): Promise<Samples> {
  const book = (await coreOf(checkout)).openBookmaker();
  const shown = await play(book);
  writeFileSync(join(folder, "book.bin"), await book.save());
  return { "saved bookmaker": sampleOf(folder, /./, shown) };
}

async function inFile(checkout: string, folder: string): Promise<Samples> {
  const { openBookmaker } = await load<typeof InFile>(checkout, "betting-core/src/file");
  const book = await openBookmaker({ file: join(folder, "club.book") });
  const shown = await play(book);
  book.close();
  return { "bookmaker's file": sampleOf(folder, /./, shown) };
}

async function inStorage(checkout: string, folder: string): Promise<Samples> {
  writeFileSync(join(folder, "records.json"), "[]");
  const book = await (await coreOf(checkout)).openStoredBookmaker({ storage: storageIn(folder) });
  const shown = await play(book);
  await book.close();
  return { "bookmaker's storage": sampleOf(folder, /./, shown) };
}

async function replicated(checkout: string, folder: string): Promise<Samples> {
  const raft = await load<typeof Raft>(checkout, "raft-store/src");
  const book = await openReplicated(await coreOf(checkout), raft, folder);
  const shown = await play(book);
  await book.close();
  return { "replicated bookmaker": sampleOf(folder, /./, shown) };
}

async function inPostgres(checkout: string, folder: string): Promise<Samples> {
  const programs = findPostgres();
  if (programs === undefined) throw new Error("PostgreSQL is not installed.");
  const { postgresStorage } = await load<typeof InPostgres>(checkout, "betting-core/src/postgres");
  const server = await startPostgres(programs, folder, false);
  const url = `postgres://postgres@127.0.0.1:${server.port}/postgres`;
  const pool = new Pool({ connectionString: url });
  try {
    const book = await (await coreOf(checkout)).openStoredBookmaker({ storage: await postgresStorage(pool) });
    const shown = await play(book);
    await book.close();
    await outputOf([join(programs, "pg_dump"), "--no-owner", "--file", join(folder, "book.sql"), url]);
    return { "bookmaker in PostgreSQL": sampleOf(folder, /^book\.sql$/, shown) };
  } finally {
    await pool.end();
    await server.stop();
  }
}

/** Leaves bets that are won, lost and cashed out, and an open single and double on the matches `north` and `south`. */
async function play(book: Book): Promise<unknown> {
  const odds = { home: 2, draw: 3.5, away: 4 };
  for (const id of ["cup", "north", "south"])
    await book.offerMatch({ id, home: `${id} ants`, away: `${id} bees`, odds });
  for (const [customer, pick] of Object.entries({ ann: "home", bob: "away" })) {
    await book.deposit({ customer, amountCents: 5_000 });
    for (const match of ["cup", "north"]) await book.bet({ customer, match, pick, stakeCents: 100 });
  }
  const picks = ["north", "south"].map((match) => ({ match, pick: "home" }));
  await book.combine({ customer: "ann", picks, stakeCents: 500 });
  await book.sell({ customer: "bob", bet: await book.combine({ customer: "bob", picks, stakeCents: 300 }) });
  await book.settle({ match: "cup", score: [2, 1] });
  return JSON.parse(JSON.stringify(await customersOf(book), FIELDS));
}

export async function customersOf(book: Book) {
  const read = async (name: string) => ({ account: await book.account(name), bets: await book.bets(name) });
  return { ann: await read("ann"), bob: await read("bob") };
}

/** A storage of one's own, in the file `records.json`. */
export function storageIn(folder: string): Core.BookStorage {
  type Row = readonly [number: number, base64: string];
  const file = join(folder, "records.json");
  const rows = () => JSON.parse(readFileSync(file, "utf8")) as Row[];
  const rowOf = (number: number, bytes: Uint8Array): Row => [number, Buffer.from(bytes).toString("base64")];
  return {
    read: (after = 0) =>
      rows()
        .filter(([number]) => number > after)
        .map(([number, base64]) => ({ number, bytes: Buffer.from(base64, "base64") })),
    append(number, bytes) {
      if (number !== (rows().at(-1)?.[0] ?? 0) + 1) return false;
      writeFileSync(file, JSON.stringify([...rows(), rowOf(number, bytes)]));
      return true;
    },
    replace(number, bytes) {
      if (!rows().some(([other]) => other === number)) return;
      writeFileSync(
        file,
        JSON.stringify([rowOf(number, bytes), ...rows().filter(([other]) => other > number)]),
      );
    },
  };
}

/** A cluster of one member. */
export async function openReplicated(
  { openReplicatedBookmaker }: typeof Core,
  { RaftStore }: typeof Raft,
  folder: string,
): Promise<Core.StoredBookmaker> {
  const own = {
    clusterId: "book",
    nodeId: "a",
    members: { a: await freeAddress() },
    dataDir: join(folder, "a"),
  };
  return openReplicatedBookmaker({ log: (machine) => RaftStore.open({ ...machine, ...own }) });
}

function coreOf(checkout: string): Promise<typeof Core> {
  return load(checkout, "betting-core/src");
}

async function load<Exports>(checkout: string, entry: string): Promise<Exports> {
  return (await import(pathToFileURL(join(checkout, "packages", entry, "index.ts")).href)) as Exports;
}
