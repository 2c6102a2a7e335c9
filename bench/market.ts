// What a position costs in a `Bookmaker` in memory, against its tickets one by one, and what an exact pool's result costs.
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import * as library from "@quorumbook/betting-core";
import { sized } from "./lib/brief.ts";
import { type Row, rowOf } from "./lib/report.ts";

type Library = Pick<typeof library, "openBookmaker">;
type Times = Record<string, number>;

/** The last version without positions and exact pools. */
const VERSION_BEFORE = 8;
const OPTIONS = { welcomeCents: 1e9, bankrollCents: 1e13 };
const RAIN = { text: "Will it rain?", answers: ["Yes", "No"] };

/** @param against the folder of a checkout whose library is the peer. By default that is this one, at version 8 */
export async function benchMarket(against?: string, rounds: number = sized(5, 1)): Promise<Row[]> {
  const peer = against === undefined ? library : await libraryIn(against);
  const cases = [
    ...[1, 100, sized(10_000, 200)].map((tickets) => ({
      name: `tickets${tickets}`,
      sides: [() => withPositions(tickets), () => withTickets(peer, tickets)],
    })),
    { name: "pool", sides: [() => poolResult(library), () => poolResult(peer, VERSION_BEFORE)] },
  ];
  return cases.flatMap(({ name, sides }) => {
    // Round 0 warms up.
    const runs = Array.from({ length: rounds + 1 }, () => sides.map((side) => side())).slice(1);
    return Object.keys(runs[0]![0]!).map((call) => {
      const [own, theirs] = [0, 1].map((side) => runs.map((run) => run[side]![call]!));
      return rowOf(`market.${name}.${call}`, "CPU ms", own!, theirs);
    });
  });
}

async function libraryIn(folder: string): Promise<Library> {
  return (await import(pathToFileURL(resolve(folder, "packages/betting-core/src/index.ts")).href)) as Library;
}

function withPositions(tickets: number): Times {
  const book = library.openBookmaker(OPTIONS);
  const held = fill(book, tickets, { creator: "maker", subsidyCents: 200_000 });
  return {
    price: cpuMs(held, ({ position }) => book.salePrice(position)),
    list: cpuMs(held, ({ position }) => book.positions(position.customer)),
    chart: cpuMs(held, ({ position }) => book.chanceHistory(position.question)),
    sale: cpuMs(held, ({ position }) => book.sell({ ...position, priceCents: 0 })),
  };
}

function withTickets({ openBookmaker }: Library, tickets: number): Times {
  const book = openBookmaker({ ...OPTIONS, version: VERSION_BEFORE });
  const held = fill(book, tickets, { depth: "crowd" });
  const list = cpuMs(held, ({ position }) => book.bets(position.customer, { status: "open" }));
  return {
    price: list,
    list,
    chart: cpuMs(held, ({ gameId }) => book.core.oddsHistory(gameId)),
    sale: cpuMs(held, ({ position: { customer }, bets }) => bets.map((bet) => book.sell({ customer, bet }))),
  };
}

/** Opens so many questions, each with one customer's tickets, that the coarse clock of CPU time can measure them. */
function fill(book: library.Bookmaker, tickets: number, terms: Partial<library.QuestionOffer>) {
  return Array.from({ length: Math.ceil(sized(5_000, 200) / tickets) }, (_, at) => {
    const question = book.ask({ ...RAIN, odds: "moving", ...terms });
    const position = { customer: `customer-${at}`, question, pick: "Yes" };
    const bets = Array.from({ length: tickets }, () => book.bet({ ...position, stakeCents: 30 }));
    return { position, bets, gameId: (at + 1) as library.GameId };
  });
}

/** The entry of the result alone, as on a server, which writes the ledger rows later. */
function poolResult({ openBookmaker }: Library, version?: number): Times {
  const book = openBookmaker({ ...OPTIONS, ...(version !== undefined && { version }) });
  const question = book.ask(RAIN);
  for (let bet = 0; bet < sized(100_000, 1_000); bet++)
    book.bet({
      customer: `customer-${bet % 100}`,
      question,
      pick: RAIN.answers[bet % 2]!,
      stakeCents: 100 + (bet % 97),
    });
  book.closeBetting({ question });
  const { core } = book;
  const result = {
    type: "settleGame",
    actor: library.SYSTEM,
    gameId: 1 as library.GameId,
    winner: "opt1",
  } as const;
  return {
    result: cpuMs([result], (command) =>
      core.apply(command, { index: (core.index + 1) as library.LogIndex, at: core.at }),
    ),
  };
}

function cpuMs<Item>(items: readonly Item[], call: (item: Item) => unknown): number {
  const before = process.threadCpuUsage();
  for (const item of items) call(item);
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000 / items.length;
}
