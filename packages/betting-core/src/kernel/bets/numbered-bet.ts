// A numbered bet: the submitting node has looked up the account and hashed the key, once for all replicas.

import type { AnyCommand } from "../apply/declaration.ts";
import { ByteReader } from "../base/bytes/byte-reader.ts";
import { KEY_MAX } from "../base/bytes/layout.ts";
import { POLICIES } from "../base/codes.ts";
import {
  type GameId,
  type MinorUnits,
  type Odds,
  outcomeKey,
  outcomePosition,
  trusted,
} from "../base/units.ts";
import type { AcceptPolicy, Envelope } from "../base/values.ts";
import { hashBet, type RequestHash } from "../keys/hash-request.ts";
import type { KernelState } from "../state.ts";

/** Where the key begins in the bytes of a bet; see bet-codec.ts. */
export const KEY_AT = 37;

/** A numbered bet is valid on every replica of the book that made it, at any later entry. */
export class NumberedBet {
  readonly type = "placeBet";
  /** Row of the account; 0 if the user has none yet. */
  readonly account: number;
  readonly gameId: GameId;
  /** Position of the outcome; -1 for an invalid key. */
  readonly position: number;
  readonly stake: MinorUnits;
  readonly odds: Odds;
  /** Which odds the bettor accepts: 0 exactly these, 1 also better ones, 2 any from `minOdds` on. */
  readonly accept: number;
  /** The lowest odds that the bettor accepts, or 0 if the command names none. */
  readonly minOdds: number;
  readonly hasKey: boolean;
  /** The next three fields are the request's hash, as `hashBet` makes it. They are 0 if there is no key. */
  readonly low: number;
  readonly high: number;
  readonly fingerprint: number;
  /** The command or the bytes that it came from. */
  readonly source: PlaceBet | Uint8Array;

  constructor(
    account: number,
    gameId: number,
    position: number,
    stake: number,
    odds: number,
    accept: number,
    minOdds: number,
    hasKey: boolean,
    low: number,
    high: number,
    fingerprint: number,
    source: PlaceBet | Uint8Array,
  ) {
    this.account = account;
    this.gameId = trusted<GameId>(gameId);
    this.position = position;
    this.stake = trusted<MinorUnits>(stake);
    this.odds = trusted<Odds>(odds);
    this.accept = accept;
    this.minOdds = minOdds;
    this.hasKey = hasKey;
    this.low = low;
    this.high = high;
    this.fingerprint = fingerprint;
    this.source = source;
  }

  /** A bet with a program's key stays a plain command in the log, so only a command can have one. */
  get keyId(): number | undefined {
    return (this.source as Partial<PlaceBet>).keyId;
  }

  /** The idempotency key, decoded on demand. */
  get key(): string | undefined {
    if ("type" in this.source) return this.source.key;
    return this.hasKey ? new ByteReader(this.source.subarray(KEY_AT)).text(KEY_MAX) : undefined;
  }
}

/** What the row of a bet needs of its request. */
export type BetToWrite = Pick<NumberedBet, "gameId" | "position" | "stake" | "hasKey" | keyof RequestHash> & {
  readonly keyId?: number | undefined;
};

export function numberedOf({ accounts, hasher }: KernelState, command: PlaceBet): NumberedBet {
  const { actor, key, gameId, outcome, stake, odds, accept, minOdds = 0 } = command;
  const hasKey = key !== undefined;
  const { low, high, fingerprint } = hasKey
    ? hashBet(hasher, command, key)
    : { low: 0, high: 0, fingerprint: 0 };
  return new NumberedBet(
    accounts.find(actor),
    gameId,
    outcomePosition(outcome),
    stake,
    odds,
    POLICIES.indexOf(accept),
    minOdds,
    hasKey,
    low,
    high,
    fingerprint,
    command,
  );
}

/** The bet as a plain command. */
export function plainBetOf(state: KernelState, bet: PlaceBet | NumberedBet): PlaceBet {
  if (!(bet instanceof NumberedBet)) return bet;
  return "type" in bet.source ? bet.source : commandOf(state, bet);
}

/** The command that has these numbers. */
export function commandOf(
  { accounts }: KernelState,
  bet: Omit<NumberedBet, "type" | "source" | "hasKey" | "keyId">,
): PlaceBet {
  const { account, gameId, position, stake, odds, accept, minOdds, key } = bet;
  return {
    type: "placeBet",
    actor: accounts.nameOf(account),
    ...(key === undefined ? {} : { key }),
    gameId,
    outcome: outcomeKey(position),
    stake,
    odds,
    accept: POLICIES[accept] as PlaceBet["accept"],
    ...(minOdds === 0 ? {} : { minOdds: trusted<Odds>(minOdds) }),
  };
}

/** A bet without an account is numbered again, because the account may have been opened since. */
export function asNumbered(state: KernelState, bet: PlaceBet | NumberedBet): NumberedBet {
  return bet instanceof NumberedBet && bet.account > 0 ? bet : numberedOf(state, plainBetOf(state, bet));
}

/** The low-level command behind `Bookmaker.bet`. */
export interface PlaceBet extends Envelope {
  readonly type: "placeBet";
  readonly gameId: GameId;
  /** Key of the outcome. An invalid key is refused as `unknown_outcome`. */
  readonly outcome: string;
  readonly stake: MinorUnits;
  /** The odds that the bettor saw. */
  readonly odds: Odds;
  readonly accept: AcceptPolicy;
  /** The lowest odds that the bettor accepts. It counts only with the policy `any`. */
  readonly minOdds?: Odds;
  /** The id of the program's key that sent the bet; from version 3 on. A repeat may have another, or none. */
  readonly keyId?: number;
}

export function isBet(command: AnyCommand): command is PlaceBet;
export function isBet(command: AnyCommand | NumberedBet): command is PlaceBet | NumberedBet;
export function isBet(command: AnyCommand | NumberedBet): boolean {
  return command.type === "placeBet";
}
