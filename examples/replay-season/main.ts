// Plays a season of 380 matches on the book alone, without servers, and checks the result.
// Run it: node examples/replay-season/main.ts (see ../README.md)
import { checkBook, minorUnits, restoreBook } from "quorumbook/betting-core";
import { seasonMatches } from "../season/matches.ts";
import { replay, seasonLog } from "./season.ts";

const log = seasonLog(seasonMatches(), { commissionBp: 500, margin: minorUnits(5_000) });
const started = performance.now();
const { book, result } = await replay(log);
const seconds = (performance.now() - started) / 1_000;

// The same log again, but halfway the book is written to chunks and read back, as a node that joins would do.
const halfway = Math.floor(log.length / 2);
const other = await replay(log, (current, number) =>
  number === halfway ? restoreBook(current.snapshot().encode()) : current,
);
checkBook(book);
if (other.book.digest() !== book.digest())
  throw new Error("the replay from a snapshot gave a different state");

const money = (minor: number): string => (minor / 100).toFixed(2);
console.log(
  `${log.length} entries, ${result.bets} bets, ${result.refused} refused, in ${seconds.toFixed(2)} s`,
);
console.log(`staked ${money(result.staked)}, the house won ${money(result.house)}`);
console.log(`worst game ${money(result.worstGame)}, where the margin allows -50.00`);
console.log(`digest ${book.digest()}, the same with a snapshot in between`);
