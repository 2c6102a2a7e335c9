// @module-tag long
// Tries to find the owners of bets from proofs. The search succeeds in a book without salts, which shows that it works.
import { hash } from "node:crypto";
import {
  amount,
  type BetStatement,
  BOOK_VERSION,
  type Command,
  DEFAULT_PRICING,
  gameId,
  odds,
  type Receipt,
  SYSTEM,
  userId,
  verifyReceipt,
} from "@quorumbook/betting-core";
import { expect, it, onTestFinished } from "vitest";
import { expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const ACCOUNTS = Array.from({ length: 1_000 }, (_, at) => String(at + 1));
/** Bets between all other bets, so that every other leaf is the neighbour of one of its own. */
const CURIOUS = "1";
const OWNERS = ["17", "342", "999", "1000", "58", "600"];

const BETTORS = [CURIOUS, ...OWNERS.flatMap((owner) => [owner, CURIOUS])];
const TERMS = {
  gameId: gameId(1),
  outcome: "opt1",
  stake: amount(100),
  odds: odds(10_100),
  accept: "any",
} as const;
const BETTING: readonly Command[] = [
  ...ACCOUNTS.map((user) => ({ type: "openAccount", actor: userId(user) }) as const),
  ...BETTORS.map((user) => ({ type: "placeBet", actor: userId(user), ...TERMS }) as const),
];

async function placeBets(node: TestNode): Promise<BetStatement[]> {
  await node.openGame();
  for (const command of BETTING) await node.log.submit(command);
  return await betsOf(node);
}

async function betsOf(node: TestNode): Promise<BetStatement[]> {
  const bets: BetStatement[] = [];
  for (const user of BETTORS) {
    const verdict = await verifyReceipt(
      await receiptOf(node, bets.length + 1, user),
      node.node.services.notary.verifierKey,
    );
    if (!verdict.valid) throw new Error(verdict.fault);
    bets.push(verdict.bet);
  }
  return bets;
}

async function receiptOf(node: TestNode, bet: number, as: string): Promise<Receipt> {
  return JSON.parse((await node.get(`/api/bets/${bet}/receipt`, { as })).text) as Receipt;
}

/** Every hash that a stranger gets around the newest bets. */
async function publicHashes(node: TestNode): Promise<string[]> {
  const { size, root } = (await node.get("/api/checkpoint")).body as { size: number; root: string };
  const hashes = [root];
  for (let from = size - 2 * OWNERS.length - 2; from <= size; from++) {
    for (let to = from; to <= size; to++) {
      const answer = await node.get(`/api/checkpoint/consistency?from=${from}&to=${to}`);
      if (answer.status === 200) hashes.push(...(answer.body["path"] as string[]));
      else expectProblem(answer, 400, "invalid_request");
    }
  }
  return hashes;
}

async function ownReceipts(node: TestNode, bets: readonly BetStatement[]): Promise<Receipt[]> {
  const answers = await Promise.all(bets.map(({ betId }) => receiptOf(node, betId, CURIOUS)));
  return answers.filter((answer) => "leaf" in answer);
}

function integer(value: number): number[] {
  return value < 128 ? [value] : [128 + (value % 128), ...integer(Math.floor(value / 128))];
}

/** Written from docs/reference/receipts.md. An empty salt gives version 1. */
function leafHash(bet: BetStatement, user: string, salt: Uint8Array): string {
  const fields = [
    bet.index,
    bet.placedAt,
    bet.betId,
    user.length,
    ...Buffer.from(user),
    bet.gameId,
    0,
    bet.stake,
    bet.odds,
    bet.payout,
  ];
  return hash(
    "sha256",
    Uint8Array.from([0, salt.length === 0 ? 1 : 2, 1, ...fields.flatMap(integer), ...salt]),
    "base64",
  );
}

/** The search knows everything about each bet but its owner. */
function ownersFound(
  bets: readonly BetStatement[],
  hashes: readonly string[],
  salts: readonly Uint8Array[] = [],
): string[] {
  const seen = new Set(hashes);
  const guesses = [new Uint8Array(0), new Uint8Array(16), ...salts];
  return bets
    .filter((bet) => bet.userId !== CURIOUS)
    .flatMap((bet) => ACCOUNTS.filter((user) => guesses.some((salt) => seen.has(leafHash(bet, user, salt)))));
}

function saltOf({ leaf }: Receipt): Uint8Array {
  return Buffer.from(leaf, "base64").subarray(-16);
}

async function start(options: Parameters<typeof startMemoryNode>[0] = {}): Promise<TestNode> {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  return node;
}

it("nobody finds the owner of a salted bet among 1 000 accounts", async () => {
  const node = await start();
  const bets = await placeBets(node);
  const own = await ownReceipts(node, bets);
  const hashes = [...(await publicHashes(node)), ...own.flatMap(({ path }) => path)];
  // The same place in another book must have another salt.
  const twin = await start();
  await placeBets(twin);
  expect(ownersFound(bets, hashes, [...own, await receiptOf(twin, 2, "17")].map(saltOf))).toEqual([]);
  // Only the salt is missing, and it survives a snapshot.
  const { machine } = node.node.services;
  await machine.restore(machine.snapshot().encode());
  expect(ownersFound(bets, hashes, [saltOf(await receiptOf(node, 2, "17"))])).toEqual(["17"]);
});

it("a book with unsalted bets from version 1 gives strangers no single leaf, and salts new bets", async () => {
  const node = await start({
    past: [
      {
        type: "openBook",
        actor: SYSTEM,
        openingBankroll: 1_000_000,
        welcomeBalance: 10_000,
        refuseUnsafePricing: false,
      },
      {
        type: "createGame",
        actor: SYSTEM,
        question: "Who wins?",
        category: "real",
        outcomes: ["Home", "Away"],
        pricing: DEFAULT_PRICING,
      },
      ...BETTING,
    ],
  });
  await node.log.raiseVersion(BOOK_VERSION);
  await expect.poll(() => node.node.services.machine.book.history.saltedFrom).toBeDefined();
  const old = await betsOf(node);
  const receipts = await ownReceipts(node, old);
  expect(
    ownersFound(
      old,
      receipts.flatMap(({ path }) => path),
    ),
  ).toEqual(OWNERS);
  expect(ownersFound(old, await publicHashes(node))).toEqual([]);
  expect((await node.get("/api/checkpoint/consistency?from=1004&to=1010")).status).toBe(200);

  await node.post(
    "/api/bets",
    { gameId: 1, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" },
    { as: CURIOUS },
  );
  expect(Buffer.from((await receiptOf(node, old.length + 1, CURIOUS)).leaf, "base64")[0]).toBe(2);
  expect((await receiptOf(node, 1, CURIOUS)).leaf).toBe(receipts[0]?.leaf);
  expect(ownersFound(old, await publicHashes(node))).toEqual([]);
});
