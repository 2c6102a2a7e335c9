// The digest of a whole book: the parts' sums, and one hash over them.

import type { DigestParts } from "../book.ts";
import type { BookState } from "../state/book-state.ts";
import { TAG } from "../base/tags.ts";
import type { DigestSum } from "../base/hash/digest-sum.ts";

function partsOf(state: BookState): Readonly<Record<keyof DigestParts, DigestSum>> {
  const { accounts, games, bets, ledger, requests, audit, history, draws, departures } = state;
  const { parts } = bets;
  const sums = {
    accounts: accounts.digest,
    games: games.digest,
    bets: parts?.bets ?? bets.digest.plus(state.waiting.digest),
    ledger: parts === undefined ? ledger.digest : parts.ledger.plus(ledger.digest),
    counters: state.countersDigest(),
    requests: parts === undefined ? requests.digest : parts.requests.plus(requests.digest),
    audit: audit.digest,
    history: history.digest.plus(state.archive.digest),
    draws: draws.digest,
    voids: departures.digest,
  };
  for (const { declaration, digest } of state.storedTables)
    sums[declaration.digestPart] = sums[declaration.digestPart].plus(digest);
  return sums;
}

/** Recomputes all digests from the rows, for restores and checks. O(rows). */
export function rehash(state: BookState): void {
  state.accounts.rehash();
  state.games.rehash();
  state.bets.rehash(state.archive.kept);
  state.ledger.rehash();
  state.requests.rehash();
  state.audit.rehash();
  state.history.rehash();
  state.draws.rehash(state.games.count);
  state.departures.rehash();
  for (const table of state.storedTables) table.rehash();
  state.waiting.rehash();
  state.archive.rehash(state.games.count);
}

export function partsHex(state: BookState): DigestParts {
  const hex = Object.entries(partsOf(state)).map(([part, sum]) => [part, sum.hex()]);
  return Object.fromEntries(hex) as DigestParts;
}

export function wholeHex(state: BookState): string {
  const parts = partsOf(state);
  const hasher = state.hasher.start(TAG.whole);
  for (const { low, high } of Object.values(parts)) hasher.word(low).word(high);
  return hasher.finish().hex();
}
