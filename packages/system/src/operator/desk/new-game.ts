// `quorumbook game open` prices a game as the page's form does.
import {
  type Depth,
  depthUnitOf,
  type House,
  movingPricing,
  proposedDepth,
  reserveFor,
} from "@quorumbook/betting-core/internal";
import type { NewGame } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Desk } from "./desk.ts";

export interface OpenOptions {
  readonly closesAt?: string;
  readonly depth?: Depth;
}

export async function newGame(
  desk: Desk,
  question: string,
  outcomes: readonly string[],
  { closesAt, depth }: OpenOptions,
): Promise<NewGame> {
  requireQuotes(question, outcomes);
  const game: NewGame = { question, category: "real", outcomes, ...(closesAt && { closesAt }) };
  const rules = await desk.ask((commands) => commands.rules());
  const { payments, hadCashier, pricing } = rules;
  // Real money keeps the book's default pricing.
  if (depth === undefined && (payments === "cashier" || hadCashier)) return game;
  const house = {
    ...(await figuresOf(desk)),
    unit: depthUnitOf(rules),
    defaultLimit: pricing.marginMax ?? pricing.margin,
  };
  const reserve = reserveFor(house, depth ?? proposedDepth(house, outcomes.length), outcomes.length);
  return { ...game, pricing: movingPricing(reserve) };
}

/** Without quotes, `Will it rain? Yes No` would open the game "Will" with four outcomes, and customers could bet on it. */
function requireQuotes(question: string, outcomes: readonly string[]): void {
  const words = [question, ...outcomes];
  const asked = words.slice(0, words.findIndex((word) => word.endsWith("?")) + 1);
  if (asked.length < 2 || words.length - asked.length < 2 || asked.some((word) => /\s/.test(word))) return;
  throw new CommandError(
    `put the question in quotes: "${asked.join(" ")}". If it is only one word, write "${question}?"`,
  );
}

/** A trader or an API key may not read all of these, and then gets the smallest reserve. */
async function figuresOf({ commands }: Desk): Promise<Omit<House, "unit" | "defaultLimit">> {
  const [book, today, site] = await Promise.all([
    commands.book(),
    commands.call("GET /api/admin/today", { query: {} }),
    commands.call("GET /api/auth/site", {}),
  ]);
  const room = site.ok && site.value.room ? await commands.call("GET /api/room", { query: {} }) : undefined;
  return {
    freeMoney: book.ok ? book.value.house : undefined,
    activeCustomers: Math.max(0, ...(today.ok ? today.value.days : []).map(({ customers }) => customers)),
    ...(room?.ok && { guests: room.value.guests.length, scores: room.value.ranking }),
  };
}
