// One replica of the book on raft-store, the machine and codec of a node, and bettors in its process.
import {
  amount,
  type Applied,
  type Book,
  BOOK_VERSION,
  type Command,
  createBook,
  decodeLogged,
  DEFAULT_PRICING,
  encodeCommand,
  type Entry,
  gameId,
  logIndex,
  minorUnits,
  type NumberedBet,
  odds,
  type PlaceBet,
  restoreBook,
  SYSTEM,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import {
  type AppliedEntry,
  type AppliedRun,
  RaftStore,
  type SnapshotView,
  type StateMachine,
} from "@quorumbook/raft-store";
import { userOf } from "../core/bets.ts";
import { childOptions } from "../lib/child.ts";
import { type Answered, closedLoop, type Load } from "../lib/closed-loop.ts";
import type { MemberOptions, StoreStatus } from "../lib/start-store.ts";

/** Each client submits `batch` bets at once, and waits for all answers. */
export type BetLoad = Load & { readonly batch: number };

const GAMES = 100;
/** They get their accounts in the first run, which is not counted. */
const BETTORS = Array.from({ length: 1_000 }, (_, at) => userId(`user-${at}`));
const OUTCOMES = ["opt1", "opt2", "opt3"];

/** A node's state machine without its event feed. */
class Machine implements StateMachine<Command | NumberedBet, Applied> {
  book: Book = createBook();

  apply({ command, ...entry }: AppliedEntry<Command | NumberedBet>): Applied {
    return this.book.applyAll([command], atIndex(entry))[0] as Applied;
  }

  applyRun({ commands, ...entry }: AppliedRun<Command | NumberedBet>): readonly Applied[] {
    return this.book.applyAll(commands, atIndex(entry));
  }

  digest(): string {
    return this.book.digest();
  }

  snapshot(): SnapshotView {
    return this.book.snapshot();
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.book = await restoreBook(chunks);
  }
}

function atIndex({ index, at, version }: Omit<AppliedRun<never>, "commands">): Entry {
  return { index: logIndex(index), at: unixMillis(at), version };
}

const machine = new Machine();
const store = await RaftStore.open<Command | NumberedBet, Applied>({
  ...(childOptions() as MemberOptions),
  clusterId: "bench",
  machine,
  machineVersions: { min: 1, max: BOOK_VERSION, initial: BOOK_VERSION },
  codec: {
    encode: (command) =>
      encodeCommand(
        command.type === "placeBet" && "actor" in command ? machine.book.numbered(command) : command,
      ),
    decode: decodeLogged,
    checked: true,
  },
});
store.on((event) => {
  if (event.type === "fatal") throw event.error;
});

process.on("message", (request: "status" | "open" | BetLoad) => {
  if (request === "status") process.send?.({ leader: store.status().leader } satisfies StoreStatus);
  else if (request === "open") void openGames().then(() => process.send?.("opened"));
  else void load(request).then((answered) => process.send?.(answered));
});
process.send?.("open");

async function openGames(): Promise<void> {
  const money = { openingBankroll: minorUnits(1e14), welcomeBalance: minorUnits(1e8) };
  await store.submit({ type: "openBook", actor: SYSTEM, ...money, refuseUnsafePricing: false });
  for (let game = 1; game <= GAMES; game++) {
    await store.submit({
      type: "createGame",
      actor: userId("admin"),
      question: `Game ${game}`,
      category: "real",
      outcomes: ["Home", "Draw", "Away"],
      pricing: { ...DEFAULT_PRICING, margin: minorUnits(1e9) },
    });
  }
}

let number = 0;

/** The callers share the leader's thread, so a bet makes no text but its key. */
function nextBet(): PlaceBet {
  number++;
  return {
    type: "placeBet",
    actor: BETTORS[userOf(number) % BETTORS.length] as PlaceBet["actor"],
    key: `${100_000_000 + number}`,
    gameId: gameId(1 + (number % GAMES)),
    outcome: OUTCOMES[number % OUTCOMES.length] as string,
    stake: amount(100 + (number % 900)),
    odds: odds(10_100),
    accept: "any",
  };
}

function load({ batch, ...rest }: BetLoad): Promise<Answered> {
  const failed = (error: unknown): void => {
    throw error;
  };
  return closedLoop(rest, () => (answered) => {
    let left = batch;
    const applied = (_: unknown, { outcome }: Applied): void => {
      if (outcome.status !== "accepted") throw new Error(`a bet was refused: ${JSON.stringify(outcome)}`);
      left -= 1;
      if (left === 0) answered();
    };
    for (let bet = 0; bet < batch; bet++) {
      store.submitWith(nextBet(), { applied, failed });
    }
  });
}
