// One side of the figure `core`: a checkout's book, with that checkout's own load. Each message asks for one more sample.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Bets from "../core/bets.ts";
import type * as Measure from "../core/measure.ts";
import { childOptions } from "../lib/child.ts";

const GAMES = 100;

const { checkout } = childOptions() as { checkout: string };
const load = (file: string): Promise<unknown> =>
  import(pathToFileURL(join(checkout, "bench/core", file)).href);
const { bookWithGames, entries } = (await load("bets.ts")) as typeof Bets;
const { applyBets, SAMPLE, takerOf } = (await load("measure.ts")) as typeof Measure;

const entry = entries();
const book = bookWithGames(GAMES, entry);
const take = takerOf(book, entry);
let first = 0;
process.on("message", () => {
  process.send!(applyBets({ first, count: SAMPLE, games: GAMES }, take, book));
  first += SAMPLE;
});
process.send!("ready");
