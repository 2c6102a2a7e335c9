// One node of the bench `embedded`, with its callers. Both kinds start from the same book and place the same bets.
import * as core from "@quorumbook/betting-core";
import { RaftStore } from "@quorumbook/raft-store";
import { childOptions } from "../lib/child.ts";
import { closedLoop, type Load } from "../lib/closed-loop.ts";

export interface NodeOptions {
  readonly clusterId: "bookmaker" | "core";
  readonly nodeId: string;
  readonly dataDir: string;
  readonly members: Readonly<Record<string, string>>;
}

type Subject = "question" | "match";
type Bet = (subject: Subject, customer: string, side: number, key: string) => Promise<unknown>;

const options = { ...(childOptions() as NodeOptions), timeoutMs: 60_000 };
const PICKS = ["Arsenal", "Draw", "Chelsea"];
const first = core.openBookmaker({
  clock: () => 1,
  bankrollCents: 1e12,
  welcomeCents: 1e8,
  marketRiskCents: 1e9,
});
const question = first.ask({ text: "Who wins?", answers: PICKS, odds: [2.8, 2.8, 2.8] }).id;
const match = first.offerMatch({
  home: "Arsenal",
  away: "Chelsea",
  odds: { home: 2.8, draw: 2.8, away: 2.8 },
}).id;
const from = await first.save();

const bet = await (options.clusterId === "core" ? openCore() : openBookmaker());
let count = 0;
process.on("message", (load: Load & { readonly subject: Subject }) => {
  const before = process.cpuUsage();
  void closedLoop(load, (client) => {
    const customer = `${options.nodeId}-${client}`;
    return (answered) => void bet(load.subject, customer, count % 3, `bet-${count++}`).then(answered);
  }).then((answered) => process.send?.({ ...answered, ...process.cpuUsage(before) }));
});
process.send?.("ready");

async function openBookmaker(): Promise<Bet> {
  const book = await core.openReplicatedBookmaker({
    from,
    log: (machine) => RaftStore.open({ ...machine, ...options }),
  });
  return (subject, customer, side, key) =>
    subject === "match"
      ? book.bet({ customer, match, pick: PICKS[side]!, stakeCents: 100, key })
      : book.bet({ customer, question, pick: PICKS[side]!, stakeCents: 100, key });
}

async function openCore(): Promise<Bet> {
  let book = await core.restoreBook([from]);
  const store = await RaftStore.open<core.Command, core.Outcome>({
    ...options,
    codec: { encode: core.encodeCommand, decode: core.decodeCommand },
    machine: {
      apply: ({ command, at }) =>
        book.apply(command, { index: core.logIndex(book.index + 1), at: core.unixMillis(at) }).outcome,
      snapshot: () => book.snapshot(),
      restore: async (chunks) => void (book = await core.restoreBook(chunks)),
      digest: () => book.digest(),
    },
  });
  await store.readBarrier();
  const [stake, odds] = [core.amount(100), core.odds(28_000)];
  return async (subject, customer, side, key) => {
    const [actor, gameId, outcome] = [
      core.userId(customer),
      core.gameId(subject === "match" ? 2 : 1),
      core.outcomeKey(side),
    ];
    const { result } = await store.submit({
      type: "placeBet",
      actor,
      key,
      gameId,
      outcome,
      stake,
      odds,
      accept: "better",
    });
    if (result.status !== "accepted") throw new Error(JSON.stringify(result));
  };
}
