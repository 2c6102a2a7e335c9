// The book alone takes the bets of the big day, and leaves a backup of itself in a folder.
import { join } from "node:path";
import { amount, AMOUNT_MAX, type Command, type UserId, userId } from "@quorumbook/betting-core";
import { RECOMMENDED_RULES } from "@quorumbook/betting-core/internal";
import { ARCHIVE_FOLDER, ArchiveFolder } from "@quorumbook/node-server/archive";
import { memory } from "../core/measure.ts";
import { type Row, rowOf } from "../lib/report.ts";
import { DAY_MS, Desk } from "../years/desk.ts";
import { Dice } from "../years/dice.ts";
import { backupPath, BEGINNING, keep, type Milestone } from "../years/life.ts";
import { FINAL, MARKETS, MATCHES, Slips } from "./slips.ts";

export interface Day {
  readonly end: Milestone;
  readonly rows: readonly Row[];
}

const BETTING_MS = DAY_MS / 2;
const BATCH = 100;
const DEPOSIT = 1_000_000;
const MARKET_MARGIN = 10_000_000_000;
/** One command moves at most `AMOUNT_MAX`. */
const FUND_PARTS = 50;
const ACCOUNTS_PER_LIMIT = 5;
const ACCEPTED_MIN = 0.99;

export function customer(number: number): UserId {
  return userId(String(1_000 + number));
}

export async function playDay(data: string, bets: number, accounts: number): Promise<Day> {
  const folder = new ArchiveFolder(join(data, ARCHIVE_FOLDER));
  const desk = openBook(folder);
  const accountRows = await measure("account", accounts, () => signUp(desk, accounts));
  let accepted = 0;
  const betRows = await measure("bet", bets, () => void (accepted = placeBets(desk, bets, accounts)));
  const counting = desk.book.countMoney();
  let step = counting.next();
  while (step.done !== true) step = counting.next();
  if (step.value !== undefined) throw new Error(step.value);
  process.stderr.write("writing the snapshot\n");
  const sizes = await keep(desk.book, folder, backupPath(data, 1));
  return {
    end: { day: 1, at: desk.now, bets: accepted, accounts, ...sizes },
    rows: [
      rowOf("big_day.accepted_share", "1", [accepted / bets]),
      ...accountRows,
      ...betRows,
      rowOf("big_day.snapshot_mib", "MiB", [sizes.snapshotBytes / 2 ** 20]),
    ],
  };
}

/** Every recommended rule is on, with limits that the day does not reach. */
function openBook(folder: ArchiveFolder): Desk {
  const recommended = RECOMMENDED_RULES.filter(({ kinds }) => kinds.includes("operator"));
  const desk = new Desk(folder, BEGINNING, {
    rules: {
      ...Object.fromEntries(recommended.flatMap(({ rules }) => Object.entries(rules))),
      payments: "cashier",
      risk: { matchMax: AMOUNT_MAX, personMax: AMOUNT_MAX, dayMax: AMOUNT_MAX, smallStake: DEPOSIT },
      multiples: { payoutMax: AMOUNT_MAX },
    },
  });
  for (let part = 0; part < FUND_PARTS; part++)
    accept(desk, { type: "fundMultiples", amount: AMOUNT_MAX, reason: "The big day" });
  for (let match = 1; match <= 2 * MATCHES; match++) {
    accept(desk, {
      type: "putFixture",
      ref: `match-${match}`,
      competition: "Bench",
      participants: [`Home ${match}`, `Away ${match}`],
      startsAt:
        BEGINNING + (match === FINAL ? BETTING_MS + DAY_MS / 12 : Math.ceil(match / MATCHES) * DAY_MS),
      markets: MARKETS.map(({ kind, prices }) => ({
        ...kind,
        pricing: { odds: prices, margin: MARKET_MARGIN },
      })),
    });
  }
  return desk;
}

/** Each customer is verified, and makes one deposit through the cashier. */
function signUp(desk: Desk, accounts: number): void {
  const limits = { deposit: { month: 10 * DEPOSIT }, stake: { week: DEPOSIT }, loss: {} };
  for (let number = 0; number < accounts; number++) {
    const actor = customer(number);
    accept(desk, { type: "openAccount", actor });
    accept(desk, { type: "setTerms", userId: actor, verified: true, reason: "Passport" });
    if (number % ACCOUNTS_PER_LIMIT === 0) accept(desk, { type: "setLimits", actor, limits });
    accept(desk, { type: "requestPayment", actor, key: "deposit", kind: "deposit", amount: DEPOSIT });
    const reference = `psp_${String(number).padStart(24, "0")}`;
    accept(desk, { type: "confirmPayment", paymentId: number + 1, reference });
    if (number % BATCH === 0) desk.tick();
    showProgress(number + 1, accounts, "accounts");
  }
}

/** @returns how many were accepted */
function placeBets(desk: Desk, bets: number, accounts: number): number {
  const [slips, dice] = [new Slips(), new Dice(1)];
  const commandOf = (number: number): Command => {
    const slip = slips.next();
    // Everybody bets once, and then some bet more often than others.
    const actor = customer(number < accounts ? number : dice.skewed(accounts));
    const [key, stake] = [`bet-${number}`, amount(slip.stake)];
    showProgress(number + 1, bets, "bets");
    if (!("legs" in slip)) return { type: "placeBet", actor, key, ...slip, stake };
    const builders = desk.book.multiples.priceBuilders({ legs: slip.legs }, desk.now);
    return { type: "placeMultiple", actor, key, ...slip, stake, builders };
  };
  let refused = 0;
  for (let sent = 0; sent < bets; sent += BATCH) {
    desk.now = BEGINNING + Math.floor((BETTING_MS * sent) / bets);
    const batch = Array.from({ length: Math.min(BATCH, bets - sent) }, (_, place) => commandOf(sent + place));
    for (const { outcome } of desk.applyAll(batch)) {
      if (outcome.status !== "accepted" && ++refused > bets * (1 - ACCEPTED_MIN))
        throw new Error(`too many bets were refused, the last with ${JSON.stringify(outcome)}`);
    }
  }
  return bets - refused;
}

function accept(desk: Desk, fields: object): void {
  const { outcome } = desk.applyAll([{ actor: "admin", ...fields } as Command])[0]!;
  if (outcome.status !== "accepted") throw new Error(`the book refused: ${JSON.stringify(outcome)}`);
}

/** What each of so many items adds to the memory and to the heap, and its CPU time on all threads. */
async function measure(item: string, count: number, work: () => void): Promise<Row[]> {
  const [bytes, heap, cpu] = [await memory(), process.memoryUsage().heapUsed, process.cpuUsage()];
  work();
  const { user, system } = process.cpuUsage(cpu);
  return [
    rowOf(`big_day.${item}.cpu_us`, "µs", [(user + system) / count]),
    rowOf(`big_day.${item}.bytes`, "bytes", [((await memory()) - bytes) / count]),
    rowOf(`big_day.${item}.heap_bytes`, "bytes", [(process.memoryUsage().heapUsed - heap) / count]),
  ];
}

function showProgress(done: number, all: number, items: string): void {
  if (done % 100_000 === 0 || done === all) process.stderr.write(`${done} of ${all} ${items}\n`);
}
