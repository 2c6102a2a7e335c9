// The digest of a whole book: the parts' sums, and one hash over them.

import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";
import type { KernelState } from "../state.ts";
import type { StoredList } from "./stored-list.ts";

function partsOf(state: KernelState): Readonly<Record<keyof DigestParts, DigestSum>> {
  const { accounts, games, bets, ledger, requests, audit, history } = state;
  const { parts } = bets;
  const sums = {
    accounts: accounts.digest,
    games: games.digest,
    bets: parts?.bets ?? bets.digest,
    ledger: parts === undefined ? ledger.digest : parts.ledger.plus(ledger.digest),
    counters: countersDigest(state),
    requests: parts === undefined ? requests.digest : parts.requests.plus(requests.digest),
    audit: audit.digest,
    history: history.digest.plus(state.archive.digest),
    draws: new DigestSum(),
    voids: new DigestSum(),
  };
  for (const list of state.lists) sums[list.digestPart] = sums[list.digestPart].plus(list.digest());
  return sums;
}

/**
 * Recomputes the digests from the rows, for restores and checks. O(rows).
 *
 * @param trusted the lists that an image has brought with their digests. They and the kernel's large tables are skipped
 */
export function* rehash(state: KernelState, trusted?: ReadonlySet<StoredList>): Steps {
  yield* state.accounts.rehash();
  yield* state.games.rehash();
  if (trusted === undefined) {
    yield* state.bets.rehash(state.archive.kept);
    for (const table of [state.ledger, state.requests, state.audit, state.history]) yield* table.rehash();
  }
  for (const list of state.lists) if (trusted?.has(list) !== true) yield* list.rehash() ?? [];
  yield* state.archive.rehash(state.games.count);
}

export function partsHex(state: KernelState): DigestParts {
  const hex = Object.entries(partsOf(state)).map(([part, sum]) => [part, sum.hex()]);
  return Object.fromEntries(hex) as DigestParts;
}

export function wholeHex(state: KernelState): string {
  const parts = partsOf(state);
  const hasher = state.hasher.start(TAG.whole);
  for (const { low, high } of Object.values(parts)) hasher.word(low).word(high);
  return hasher.finish().hex();
}

/** Digests of the parts that make up the digest, sixteen hexadecimal digits each. */
export interface DigestParts {
  readonly accounts: string;
  readonly games: string;
  readonly bets: string;
  readonly ledger: string;
  readonly counters: string;
  readonly requests: string;
  readonly audit: string;
  readonly history: string;
  readonly draws: string;
  readonly voids: string;
}

function countersDigest(state: KernelState): DigestSum {
  const { counters, hasher, rules, history } = state;
  const sum = new DigestSum();
  sum.add(
    hasher
      .start(TAG.counters)
      .word(counters.opened ? 1 : 0)
      .integer(counters.welcomeBalance)
      .word(counters.refuseUnsafePricing ? 1 : 0)
      .integer(counters.house)
      .integer(counters.escrow)
      .integer(counters.balances)
      .integer(counters.owed)
      .integer(counters.openingBankroll)
      .integer(counters.deposits)
      .integer(counters.withdrawals)
      .integer(counters.exposure)
      .word(counters.openGames)
      .word(state.accounts.count)
      .word(state.games.count)
      .word(state.bets.count)
      .word(state.ledger.count)
      .finish(),
  );
  sum.add(state.settlements.hash(hasher));
  if (counters.chargebacks !== undefined)
    sum.add(hasher.start(TAG.chargebacks).integer(counters.chargebacks).finish());
  if (rules !== null) sum.add(hasher.start(TAG.rules).text(JSON.stringify(rules)).finish());
  // Digests are shown, so the secret itself stays out. The leaves that it salts are in the digest of the history.
  if (history.salt !== undefined) sum.add(hasher.start(TAG.salt).integer(history.salt.from).finish());
  return sum;
}
