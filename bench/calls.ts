// What everything that users call costs, in a small book and in one of ten times its size.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { CommandError } from "@quorumbook/system/command";
import { timeBacklog } from "./calls/backlog.ts";
import { bookIn, type BuiltBook } from "./calls/books.ts";
import { runCommands } from "./calls/commands.ts";
import { timeLibrary } from "./calls/library.ts";
import { findSubjects, readAll } from "./calls/reads.ts";
import { timeRoom } from "./calls/room.ts";
import { Session } from "./calls/routes.ts";
import { LARGE, PASSES, rowsOf } from "./calls/samples.ts";
import { FIRST_CALM_MS, ServedBook } from "./calls/served-book.ts";
import { timeSite } from "./calls/site.ts";
import { untimedRoutes } from "./calls/untimed.ts";
import { betAndResult, writeAll, writeLast } from "./calls/writes.ts";
import { sized } from "./lib/brief.ts";
import { programOf } from "./lib/program-of.ts";
import { type Row, table } from "./lib/report.ts";

export interface CallsOptions {
  readonly only?: readonly string[];
  readonly data?: string;
  readonly against?: string;
}

const PARTS = ["sportsbook", "club", "backlog", "site", "room", "library"] as const;
/** The newest version of the book that the previous release can open. */
const PEERS_VERSION = 9;

export async function benchCalls({ only = [], data, against }: CallsOptions): Promise<Row[]> {
  const named = PARTS.filter((part) => only.includes(part));
  const parts = named.length > 0 ? named : PARTS;
  const words = only.filter((word) => !named.some((part) => part === word));
  const choice = { words: words.length > 0 ? words : undefined, writes: words.length === 0 && !against };
  const folder = data ?? (await mkdtemp(join(tmpdir(), "quorumbook-bench-books-")));
  const version = against === undefined ? BOOK_VERSION : PEERS_VERSION;
  const [rows, sessions]: [Row[], Session[]] = [[], []];
  try {
    for (const kind of ["sportsbook", "club"] as const) {
      if (!parts.includes(kind)) continue;
      const time = async (scale: number, peer?: string): Promise<Session> => {
        process.stderr.write(`the ${kind} at ${scale} times its size${peer ? ", on the peer" : ""}\n`);
        const book = await bookIn(join(folder, `${kind}-${scale}-version-${version}`), kind, scale, version);
        return await ServedBook.with(programOf("main", peer), (served) => timeBook(served, book, choice));
      };
      const [small, large] = [await time(1), await time(LARGE)];
      const peer = against === undefined ? undefined : await time(LARGE, against);
      rows.push(...rowsOf(kind, small.samples, large.samples, peer?.samples));
      sessions.push(large);
    }
    if (parts.includes("backlog") && against === undefined) {
      const book = await bookIn(join(folder, `backlog-version-${version}`), "backlog", 1, version);
      rows.push(...(await ServedBook.with(programOf("main"), (served) => timeBacklog(served, book))));
    }
    if (parts.includes("site") && against === undefined) {
      const time = async (scale: number): Promise<Session> => {
        process.stderr.write(`the site at ${scale} times its size\n`);
        const book = await bookIn(join(folder, `site-${scale}-version-${version}`), "site", scale, version);
        return await ServedBook.with(programOf("main"), (served) => timeSite(served, book));
      };
      const [small, large] = [await time(1), await time(LARGE)];
      rows.push(...rowsOf("site", small.samples, large.samples));
      sessions.push(large);
    }
  } finally {
    if (data === undefined) await rm(folder, { recursive: true });
  }
  if (parts.includes("room") && against === undefined) {
    const [small, large] = [await timeRoom(1), await timeRoom(LARGE)];
    rows.push(...rowsOf("room", small.samples, large.samples));
    sessions.push(large);
  }
  if (parts.includes("library") && against === undefined) rows.push(...(await timeLibrary()));
  rows.sort((one, other) => other.value - one.value);
  const untimed = only.length === 0 && against === undefined ? untimedRoutes(sessions) : [];
  if (untimed.length === 0) return rows;
  process.stderr.write(table(rows));
  throw new CommandError(
    `call these routes in bench/calls, or list them in its untimed.ts:\n${untimed.join("\n")}`,
  );
}

async function timeBook(
  served: ServedBook,
  book: BuiltBook,
  { words, writes }: { readonly words: readonly string[] | undefined; readonly writes: boolean },
): Promise<Session> {
  const session = new Session(served);
  await served.restore(book);
  await served.start();
  session.samples.add("the work in the background", "after a start", await served.calm(FIRST_CALM_MS));
  await session.signIn();
  const subjects = await findSubjects(session);
  session.phase = "after a start";
  await readAll(session, book, subjects, words);
  await served.calm();
  session.phase = "warm";
  for (let pass = 0; pass < PASSES; pass++) await readAll(session, book, subjects, words);
  for (let pass = 0; pass < PASSES; pass++) {
    session.phase = "write";
    await betAndResult(session, book, pass);
    session.samples.add("the work in the background", "after a write", await served.calm());
    session.phase = "after a write";
    await readAll(session, book, subjects, words);
  }
  for (let pass = 0; pass < sized(2, 1); pass++) await runCommands(session, book, pass, words);
  if (!writes) return session;
  session.phase = "write";
  for (let pass = 0; pass < PASSES; pass++) await writeAll(session, book, pass);
  await writeLast(session, book);
  return session;
}
