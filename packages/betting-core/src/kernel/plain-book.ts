// The kernel by itself: accounts, games, single bets, results and snapshots, without any feature.

import { type Deposit, deposit } from "./accounts/deposit.ts";
import { type OpenAccount, openAccount } from "./accounts/open-account.ts";
import { type Withdraw, withdraw } from "./accounts/withdraw.ts";
import type { AnyApplied } from "./apply/applied.ts";
import { apply, type Entry } from "./apply/apply.ts";
import { readCommand, writeCommand } from "./apply/command-codec.ts";
import { CommandList } from "./apply/command-list.ts";
import {
  CLOSE_GAMES,
  DROP_OLD_KEYS,
  type Expire,
  expire,
  FINISH_SETTLEMENTS,
  tickDue,
} from "./apply/expire.ts";
import { WRITE_SETTLED_ROWS } from "./apply/follow-ups.ts";
import type { RejectedOutcome } from "./base/rejected.ts";
import { type GameId, type LogIndex, type MinorUnits, trusted, type UserId } from "./base/units.ts";
import { SINCE } from "./base/versions.ts";
import { betView } from "./bets/bet-view.ts";
import type { PlaceBet } from "./bets/numbered-bet.ts";
import { AcceptedBet, type BetAccepted } from "./bets/place-bet.ts";
import type { KernelEvent } from "./events.ts";
import type { Features } from "./features.ts";
import {
  type CloseGame,
  closeGame,
  type ResumeGame,
  resumeGame,
  type SuspendGame,
  suspendGame,
} from "./games/change-status.ts";
import { type CreateGame, createGame } from "./games/create-game.ts";
import { plainGameView } from "./games/game-view.ts";
import { NO_HOOKS } from "./hooks.ts";
import { type AddBankroll, addBankroll } from "./house/add-bankroll.ts";
import { openBookWith, type Opening } from "./house/open-book.ts";
import { RuleList } from "./house/rule-list.ts";
import {
  currency,
  payments,
  pricing,
  refuseImplausibleOdds,
  shareBp,
  stakeMin,
  welcome,
} from "./house/rules.ts";
import { type ResettleGame, resettleGame } from "./settlement/resettle-game.ts";
import { type SettleGame, settleGame } from "./settlement/settle-game.ts";
import { type VoidGame, voidGame } from "./settlement/void-game.ts";
import { wholeHex } from "./snapshot/book-digest.ts";
import { readSnapshot } from "./snapshot/decode-snapshot.ts";
import { type BookSnapshot, takeSnapshot } from "./snapshot/encode-snapshot.ts";
import { departuresList, tableList } from "./snapshot/stored-list.ts";
import { type Counters, KernelState } from "./state.ts";
import type { BetView, GameView } from "./views.ts";

export type PlainCommand =
  | Omit<Opening, "fund" | "bookId">
  | OpenAccount
  | Deposit
  | Withdraw
  | Omit<CreateGame, "draw" | "marketType" | "line">
  | PlaceBet
  | SuspendGame
  | ResumeGame
  | CloseGame
  | SettleGame
  | ResettleGame
  | VoidGame
  | AddBankroll
  | Expire;

type PlainDeclaration =
  | typeof openBook
  | typeof openAccount
  | typeof deposit
  | typeof withdraw
  | typeof createGame
  | typeof suspendGame
  | typeof resumeGame
  | typeof closeGame
  | typeof settleGame
  | typeof resettleGame
  | typeof voidGame
  | typeof addBankroll
  | typeof expire;

type AcceptedBy<Each extends PlainDeclaration> = Each extends unknown
  ? { readonly status: "accepted"; readonly type: Each["type"] } & ReturnType<Each["answer"]>
  : never;

export type PlainOutcome<Type extends PlainCommand["type"] = PlainCommand["type"]> =
  RejectedOutcome | Extract<BetAccepted | AcceptedBy<PlainDeclaration>, { readonly type: Type }>;

export interface PlainBook {
  /** The log index of the last entry. */
  readonly index: LogIndex;
  /** It trusts the command's types, as the whole book trusts those of its log. */
  apply<Command extends PlainCommand>(
    command: Command,
    entry: Entry,
  ): AnyApplied<PlainOutcome<Command["type"]>, KernelEvent>;
  /** Whether the leader should send an `expire` at that time. */
  tickDue(at: number): boolean;
  /** Undefined for a user without an account. */
  balanceOf(user: UserId): MinorUnits | undefined;
  game(id: GameId): GameView | undefined;
  /** All bets, oldest first. */
  bets(): BetView[];
  counters(): Counters;
  digest(): string;
  snapshot(): BookSnapshot;
}

const openBook = openBookWith(
  new RuleList({
    currency,
    welcome,
    shareBp,
    pricing,
    stakeMin,
    payments,
    refuseImplausibleOdds,
  }),
);

const NO_FEATURES: Features = {
  // The commands have the type bytes that they have in the whole book.
  commands: new CommandList([
    openBook,
    openAccount,
    deposit,
    withdraw,
    createGame,
    "placeBet",
    suspendGame,
    resumeGame,
    closeGame,
    settleGame,
    resettleGame,
    voidGame,
    undefined,
    addBankroll,
    expire,
  ]),
  hooks: NO_HOOKS,
  tickWork: [CLOSE_GAMES, FINISH_SETTLEMENTS, DROP_OLD_KEYS],
  followUps: [WRITE_SETTLED_ROWS],
  personalEvents: [],
  listsOf: (state) => [departuresList(state), tableList(state.betKeys)],
  indexesOf: () => [],
};

/** An empty book, which its first `openBook` opens. Only a feature locks a welcome gift, so here it can be withdrawn. */
export function createPlainBook(): PlainBook {
  return plainBookOf(new KernelState(NO_FEATURES));
}

/** @throws CodecError if the bytes are damaged, or those of a book with features */
export async function restorePlainBook(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<PlainBook> {
  return plainBookOf(await readSnapshot(chunks, new KernelState(NO_FEATURES)));
}

export function encodePlainCommand(command: PlainCommand): Uint8Array {
  return writeCommand(NO_FEATURES.commands, command);
}

/** @throws CodecError for bytes that `encodePlainCommand` cannot have made */
export function decodePlainCommand(bytes: Uint8Array): PlainCommand {
  return readCommand(NO_FEATURES.commands, bytes) as PlainCommand;
}

function plainBookOf(state: KernelState): PlainBook {
  return {
    get index() {
      return state.index;
    },
    apply<Command extends PlainCommand>(command: Command, { index, at, version }: Entry) {
      const applied = apply(state, command, index, at, version);
      return (applied instanceof AcceptedBet ? applied.whole() : applied) as AnyApplied<
        PlainOutcome<Command["type"]>,
        KernelEvent
      >;
    },
    tickDue: (at) => tickDue(state, at),
    balanceOf(user) {
      const account = state.accounts.find(user);
      return account === 0 ? undefined : trusted(state.balanceOf(account));
    },
    game(id) {
      const game = state.games.get(id);
      const view = game && plainGameView(state, game);
      // Without the features, only staff can stop a market.
      return view?.status === "suspended" && state.version >= SINCE.stops
        ? { ...view, stopCause: "staff" }
        : view;
    },
    bets: () => Array.from({ length: state.bets.count }, (_, place) => betView(state, place + 1)),
    counters: () => ({ ...state.counters }),
    digest: () => wholeHex(state),
    snapshot: () => takeSnapshot(state),
  };
}
