// Where features take part in what the kernel does. A hook is a list of functions, which the kernel calls in order. Of
// refusals and other answers the first one counts, so the order is a rule of the book.

import type { AnyApplied, AnyOutcome } from "./apply/applied.ts";
import type { AnyCommand } from "./apply/declaration.ts";
import type { Hasher } from "./base/hash/hasher.ts";
import type { FieldFault } from "./base/rejected.ts";
import type { Rejection, RejectionCode, RejectionOf } from "./base/rejections.ts";
import type { GameId } from "./base/units.ts";
import type { Pricing } from "./base/values.ts";
import type { BetTaken } from "./bets/decide-bet.ts";
import type { NumberedBet } from "./bets/numbered-bet.ts";
import type { StatusCommand } from "./games/change-status.ts";
import type { CreateGame } from "./games/create-game.ts";
import type { GameRecord } from "./games/game-record.ts";
import type { GameForm } from "./games/market-kind.ts";
import type { Opening } from "./house/open-book.ts";
import type { RequestHash } from "./keys/hash-request.ts";
import type { RequestRecord } from "./keys/requests-table.ts";
import type { Grade } from "./settlement/grade.ts";
import type { PendingSettlement } from "./settlement/pending-settlements.ts";
import type { OwedRow } from "./settlement/settlement.ts";
import type { KernelState } from "./state.ts";

export type Hooks<State = KernelState, Command = AnyCommand> = BetHooks<State> &
  MoneyHooks<State> &
  GameHooks<State> &
  EntryHooks<State, Command>;

export type Hook<State, Args extends unknown[], Result = void> = readonly ((
  state: State,
  ...args: Args
) => Result)[];

/** A single bet, in the order in which it meets them. */
interface BetHooks<State> {
  /** May this customer bet at all? `account` is 0 for the one that the bet would open. */
  readonly refuseBettor: Hook<State, [account: number, at: number, isHeld: boolean], Rejection | undefined>;
  /** The terms that replace the house's rules for this customer. */
  readonly stakeTerms: Hook<State, [account: number], StakeTerms | undefined>;
  /** Returns the cap of a new bet, which it may lower. `shown` are the outcome's odds, and `odds` those of this stake. */
  readonly capBet: Hook<
    State,
    [bet: NumberedBet, game: GameRecord, shown: number, odds: number, cap: number, at: number],
    number
  >;
  /** May this customer stake so much more? */
  readonly refuseStake: Hook<State, [account: number, stake: number, at: number], Rejection | undefined>;
  /** Answers a bet that has passed all tests, if it must wait before it is placed. */
  readonly delayBet: Hook<State, [bet: NumberedBet, taken: BetTaken], AnyApplied | Rejection | undefined>;
  /** The stake is about to leave the balance. */
  readonly staking: Hook<State, [account: number, game: GameRecord, stake: number]>;
  /** The bet has its row, and the game's sums count it. */
  readonly betPlaced: Hook<
    State,
    [account: number, game: GameRecord, position: number, stake: number, promise: number]
  >;
}

/** Balances, payments and the house's money. */
interface MoneyHooks<State> {
  /** The parts of a balance that cannot be staked. */
  readonly balanceHolds: readonly BalanceHold<State>[];
  /** Returns house money that backs no new risk. The amounts add up. */
  readonly houseHolds: Hook<State, [], number>;
  /** `own` is how much of the account's requested deposits is this very one. */
  readonly refuseDeposit: Hook<
    State,
    [account: number, amount: number, own: number],
    DepositRefusal | undefined
  >;
  /** May this customer withdraw at all? */
  readonly refuseWithdrawal: Hook<State, [account: number], Rejection | undefined>;
  /** Returns the most that the account may withdraw. The lowest answer counts. */
  readonly limitWithdrawal: Hook<State, [account: number], number>;
  /** Money from outside is about to enter the account, or with a negative amount to leave it. `payment` is 0 without a cashier. */
  readonly paying: Hook<State, [account: number, amount: number, payment: number]>;
  /** That money is posted. */
  readonly paid: Hook<State, [account: number, amount: number]>;
  /** A ledger row was written that is neither a stake nor part of a settlement. */
  readonly posted: Hook<State, [account: number, cause: number, reference: number, amount: number]>;
  /** Returns what follows each bet of this settlement while its rows are written. */
  readonly settling: Hook<State, [settlement: PendingSettlement], BetFollower | undefined>;
  /** The account is about to get all that pending settlements owe to it. */
  readonly crediting: Hook<State, [account: number]>;
}

/** A game, from its opening to its result. */
interface GameHooks<State> {
  /** Reads the type of market that a new game names. */
  readonly formOfGame: Hook<State, [command: CreateGame], GameForm | FieldFault | undefined>;
  /** Tests a new game once its pricing is known. */
  readonly refuseGame: Hook<State, [command: CreateGame, pricing: Pricing], FieldFault | undefined>;
  readonly gameOpened: Hook<State, [gameId: GameId, command: CreateGame]>;
  /** Whether an open game takes no bets at that time. */
  readonly suspendsGame: Hook<State, [game: GameRecord, at: number], boolean>;
  /** Refuses a change of status, or makes it in the kernel's place and says whether anything changed. */
  readonly changeStatus: Hook<
    State,
    [game: GameRecord, command: StatusCommand],
    Rejection | boolean | undefined
  >;
  readonly gameClosing: Hook<State, [gameId: number]>;
  /** May somebody choose the result of this game? */
  readonly refuseResult: Hook<State, [gameId: GameId], Rejection | undefined>;
  /** Whether something else than single bets depends on this game. */
  readonly hasOtherBets: Hook<State, [gameId: number], boolean>;
  /** Adds to the hash of a preview what these grades, by game, would do to such bets. */
  readonly hashPreview: Hook<State, [hasher: Hasher, results: ReadonlyMap<number, readonly Grade[]>]>;
  /** The game has got a result or another one, or has lost an outcome. */
  readonly gameGraded: Hook<State, [gameId: number, isFirstResult: boolean]>;
  /** A command has settled, corrected or voided a question, and has written its audit row. */
  readonly questionDecided: Hook<State, [gameId: GameId]>;
}

/** Any command, and the book as a whole. */
interface EntryHooks<State, Command> {
  /** Refuses a command before its key is looked up. A bet comes here only while something is frozen. */
  readonly turnAway: Hook<State, [command: Command], Rejection | undefined>;
  /** Answers a new command in place of its rule, while something is frozen. */
  readonly holdBack: Hook<State, [command: Command], AnyApplied | undefined>;
  /** A command that is a leaf of the history was accepted, or waits. */
  readonly commandTaken: Hook<State, [command: Command, reference: number]>;
  /** Finds the record of a key that has left the table of requests. */
  readonly findRequest: Hook<State, [command: Command, request: RequestHash], RequestRecord | undefined>;
  /** Makes the answer to the request of that entry, while it waits. */
  readonly answerWaiting: Hook<State, [index: number], AnyOutcome | undefined>;
  /** Rebuilds the details of a refusal for a repeat. */
  readonly refuseAgain: Hook<State, [command: Command, code: RejectionCode], Rejection | undefined>;
  readonly bookOpened: Hook<State, [opening: Opening<unknown>]>;
  /** The book has other rules, or a higher version than before. */
  readonly rulesChanged: Hook<State, [versionBefore: number]>;
  /** All rows of a snapshot are back, so what follows from them can be built. */
  readonly bookRestored: Hook<State, []>;
}

export interface StakeTerms {
  readonly stakeMax?: number;
  readonly shareBp?: number;
}

export interface BalanceHold<State> {
  /** The field of `insufficient_balance` that names the amount. */
  readonly shownAs: "held" | "unapproved" | "disputed";
  readonly amountOf: (state: State, account: number) => number;
}

export type DepositRefusal = RejectionOf<"excluded" | "not_verified" | "limit_reached">;

/**
 * @param rows they are written right after this call
 * @param isCredited whether the account has had its money already
 * @returns how much work it has done, counted in bets. The entry then settles as many fewer
 */
export type BetFollower = (
  bet: number,
  account: number,
  rows: readonly OwedRow[],
  isCredited: boolean,
) => number;

export const NO_HOOKS: Hooks = {
  refuseBettor: [],
  stakeTerms: [],
  capBet: [],
  refuseStake: [],
  delayBet: [],
  staking: [],
  betPlaced: [],
  balanceHolds: [],
  houseHolds: [],
  refuseDeposit: [],
  refuseWithdrawal: [],
  limitWithdrawal: [],
  paying: [],
  paid: [],
  posted: [],
  settling: [],
  crediting: [],
  formOfGame: [],
  refuseGame: [],
  gameOpened: [],
  suspendsGame: [],
  changeStatus: [],
  gameClosing: [],
  refuseResult: [],
  hasOtherBets: [],
  hashPreview: [],
  gameGraded: [],
  questionDecided: [],
  turnAway: [],
  findRequest: [],
  holdBack: [],
  commandTaken: [],
  answerWaiting: [],
  refuseAgain: [],
  bookOpened: [],
  rulesChanged: [],
  bookRestored: [],
};
