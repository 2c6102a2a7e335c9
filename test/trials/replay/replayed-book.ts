// One game node in memory, whose clock jumps, and a customer who tries its markets.
import {
  type Book,
  type CommandOf,
  type FixtureView,
  minorUnits,
  type RulesChange,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import { Commands, HttpClient, newKey } from "@quorumbook/client";
import { until } from "@quorumbook/system/command";
import { startMemoryNode, type TestNode } from "../../../packages/node-server/test/support/memory-node.ts";

const CUSTOMER = userId("customer");
const STAKE = minorUnits(100);

export class ReplayedBook {
  /** An admin's requests, which take the node's own routes. */
  readonly commands: Commands;
  readonly #node: TestNode;

  static async open(beginsAt: number, rules: RulesChange): Promise<ReplayedBook> {
    // Not every book takes deposits, so the customer bets with their gift.
    const welcome = { amount: minorUnits(1_000_000), stakeFirst: false };
    const opened = new ReplayedBook(await startMemoryNode({ beginsAt, rules: { ...rules, welcome } }));
    if (!(await until(() => opened.state.index > 0, 60_000))) throw new Error("the book does not open");
    await opened.catchUp();
    await opened.#node.log.submit({ type: "openAccount", actor: CUSTOMER });
    return opened;
  }

  private constructor(node: TestNode) {
    this.#node = node;
    const http = new HttpClient({
      async fetch(path, { method = "GET", headers, body }) {
        const sent = { headers: headers as Record<string, string>, body: body ?? undefined };
        const answer = await node.call(method, path, sent);
        return new Response(answer.text, {
          status: answer.status,
          headers: answer.headers,
        });
      },
      token: () => node.token("admin", "admin"),
      renew: async () => false,
      wait: async () => undefined,
      random: Math.random,
    });
    this.commands = new Commands(http, newKey);
  }

  get state(): Book {
    return this.#node.node.services.machine.book;
  }

  readonly now = (): number => this.#node.log.now();

  async goTo(at: number): Promise<void> {
    this.#node.advance(at - this.now());
    await this.catchUp();
  }

  catchUp(): Promise<void> {
    return this.#node.catchUp();
  }

  fixtures(): FixtureView[] {
    const all: FixtureView[] = [];
    for (let cursor: number | null | undefined; cursor !== null;) {
      const page = this.state.fixtures({ limit: 200, ...(cursor !== undefined && { cursor }) });
      all.push(...page.items);
      cursor = page.nextCursor;
    }
    return all;
  }

  /** Whether the fixture's first market would take a bet at that time, if nothing else happened until then. */
  isOpen(fixture: FixtureView, at: number): boolean {
    return betsOn(fixture).some(
      (bet) => this.state.preview(bet, unixMillis(at)).outcome.status === "accepted",
    );
  }

  /** Bets on each outcome of the fixture's first market. @returns the ids of the bets that were taken */
  async bet(fixture: FixtureView): Promise<number[]> {
    for (const bet of betsOn(fixture)) await this.#node.log.submit(bet);
    const { items } = this.state.bets({ userId: CUSTOMER, limit: Math.max(1, betsOn(fixture).length) });
    const isNew = (placedAt: number, gameId: number) =>
      placedAt === this.now() && gameId === fixture.main?.id;
    return items.filter(({ placedAt, gameId }) => isNew(placedAt, gameId)).map(({ id }) => id);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#node.node.close();
  }
}

function betsOn({ main }: FixtureView): CommandOf<"placeBet">[] {
  if (main === undefined) return [];
  const bet = { type: "placeBet", actor: CUSTOMER, gameId: main.id, stake: STAKE, accept: "any" } as const;
  return main.outcomes.flatMap(({ key, odds }) => (odds ? [{ ...bet, outcome: key, odds }] : []));
}
