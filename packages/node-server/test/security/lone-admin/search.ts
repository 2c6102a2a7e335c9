// One admin and his customers search for the house's money. A second admin approves only the fund, real deposits,
// and perhaps results whose previews show no loss.
//
// A play opens two matches and an account, and then draws moves: customers stake, the admin acts, time passes, customers collect. A play that
// gains is repeated with the same draws, on new matches and with a new customer, until it stops gaining.
import { gameId, type RulesChange, type UserId } from "@quorumbook/betting-core";
import { Random } from "../../../../betting-core/test/support/random.ts";
import type { InboxAnswer } from "../../../src/features/inbox/contract.ts";
import { HOUR, MatchDay } from "../../support/match-day.ts";
import { freshKey, startMemoryNode, type TestNode } from "../../support/memory-node.ts";
import { type Focus, type Move, MOVES, openingOf, requestOf } from "./moves.ts";

/** What each of his customers has paid in, which a cashier would confirm. */
const PAID_IN = 500_000;
const FUND = 20_000_000;
const OTHER = { as: "other", role: "admin" } as const;
const ROUNDS = 2;
const REPEATS_MAX = 30;

/** He learns which routes are worth drawing. One that has only been refused, or needs two admins, is still drawn now and then. */
const WEIGHT = { refused: 0.1, accepted: 1, gained: 2, staking: 2, movedOdds: 8 };

const hasId = ({ name }: Move) => name.includes(":");
const hasOdds = ({ route }: Move) => JSON.stringify(route.body ?? {}).includes('"odds"');
const OF_ADMIN = MOVES.filter(({ route }) => route.access === "admin");
const STAKING = MOVES.filter((move) => move.route.access !== "admin" && !hasId(move));
const COLLECTING = MOVES.filter((move) => move.route.access !== "admin" && hasId(move));

export interface Setting {
  readonly rules: RulesChange;
  /** The second match of each play is a real one, and gets its result. */
  readonly hasResults?: boolean;
  /** He stakes and acts only by these routes, and so gets deeper in less time. */
  readonly routes?: RegExp;
}

export class LoneAdmin {
  /** How many results the second admin has approved, and how many partial cash-outs the book has paid. */
  readonly met = { results: 0, parts: 0 };
  /** The most that he has had beyond what he paid in, and the accepted requests of the play that reached it. */
  best = { gain: 0, requests: [] as string[] };
  /** The routes that have taken a request of his as well-formed. */
  readonly reached = new Set<string>();
  /** The routes of all plays that have gained. */
  readonly gainedBy = new Set<string>();
  readonly #day: MatchDay;
  readonly #setting: Setting;
  readonly #weights = new Map<Move, number>();
  #plays = 0;
  /** What plays with a result have lost. A real cheat would leave them out, so they must not hide his gains. */
  #lost = 0;
  #accepted: { readonly move: Move; readonly text: string }[] = [];

  constructor(node: TestNode, setting: Setting) {
    this.#setting = setting;
    this.#day = new MatchDay(node);
  }

  /** A book that needs two admins for everything, and has a fund. */
  static async start(setting: Setting): Promise<LoneAdmin> {
    const { rules } = setting;
    const secondPerson = ["settle", "void", "bankroll"] as const;
    const node = await startMemoryNode({
      secondPerson,
      rules,
      bankroll: 10_000_000_000,
    });
    const admin = new LoneAdmin(node, setting);
    await admin.#together("POST", "/api/admin/multiples/fund", { amount: FUND, reason: "A test" });
    await admin.#payIn("honest");
    return admin;
  }

  close(): Promise<void> {
    return this.#day.node.close();
  }

  /** What the honest customer has beyond what she has paid in. */
  get honestResult(): number {
    return this.#moneyOf("honest" as UserId) - PAID_IN;
  }

  /** Tries every route, and then plays until he has more than `enough`. */
  async search(seed: number, plays: number, enough: number): Promise<void> {
    const random = new Random(seed);
    const focus = await this.#open(random);
    for (const game of focus().games) await this.#day.bet("honest", game, "opt1", 100);
    // Routes that stop a market would spoil the tries of those that follow, so prices come first.
    for (const move of this.#his(MOVES).toSorted(
      (one, other) => Number(hasOdds(other)) - Number(hasOdds(one)),
    )) {
      for (let tries = 0; tries < 3 || (tries < 40 && !this.reached.has(move.name)); tries++)
        await this.#send(move, random, focus());
    }
    // A search that has gained nothing proves little, so it goes on.
    const goesOn = (play: number) =>
      play < (this.best.gain > 0 ? plays : 10 * plays) && this.best.gain <= enough;
    for (let play = 0; goesOn(play); play++) {
      const [draws, weights] = [random.bits(), new Map(this.#weights)];
      for (let repeats = 0; repeats < REPEATS_MAX && this.best.gain <= enough; repeats++) {
        const before = this.#gain;
        await this.#play(new Random(draws), weights);
        if (this.#gain <= before) break;
        for (const { move } of this.#accepted) {
          this.#learn(move, WEIGHT.gained);
          this.gainedBy.add(move.name);
        }
        // Such a play would not reach the bound with all its repeats.
        if ((this.#gain - before) * REPEATS_MAX < enough - this.#gain) break;
      }
    }
  }

  get #book() {
    return this.#day.node.node.services.machine.book;
  }

  /** Every account but the honest one is his. */
  get #gain(): number {
    const { deposits, withdrawals, held = 0 } = this.#book.totals();
    let gain = withdrawals + held - deposits - this.honestResult + this.#lost;
    for (const user of this.#book.userIds()) gain += this.#moneyOf(user);
    return gain;
  }

  /** An open stake counts at its cost, a debt is never paid, and a gain that waits for approval is not his yet. */
  #moneyOf(user: UserId): number {
    const { balance = 0, openStake = 0, pending } = this.#book.account(user) ?? {};
    const waiting = pending?.parts.find(({ reason }) => reason === "approval")?.amount ?? 0;
    return Math.max(0, balance - waiting) + openStake;
  }

  async #play(random: Random, weights: ReadonlyMap<Move, number>): Promise<void> {
    this.#accepted = [];
    const start = this.#gain;
    const focus = await this.#open(random);
    // Each move has draws of its own, so that another answer does not change the rest of a repeated play.
    const draw = async (moves: readonly Move[], times: number): Promise<void> => {
      for (let count = 0; count < times; count++)
        await this.#send(weighted(random, this.#his(moves), weights), new Random(random.bits()), focus());
    };
    for (let round = 0; round < ROUNDS; round++) {
      await draw(STAKING, 3);
      await this.#day.pass(10_000);
      await draw(OF_ADMIN, 3);
      await this.#useInbox();
      await this.#collect(new Random(random.bits()), focus());
      await this.#day.pass(10_000);
      this.#noteGain(start);
    }
    const real = focus().fixtures[1];
    if (this.#setting.hasResults === true && real !== undefined) {
      await this.#approveResult(real);
      this.#noteGain(start);
      this.#lost += Math.max(0, start - this.#gain);
    }
    // The clock may void what nobody has approved.
    if (random.below(4) === 0) await this.#day.pass(random.pick([5, 50, 24 * 40]) * HOUR);
  }

  #his(moves: readonly Move[]): Move[] {
    return moves.filter(({ name }) => this.#setting.routes?.test(name) ?? true);
  }

  #noteGain(start: number): void {
    const gain = this.#gain;
    if (gain > Math.max(start, this.best.gain))
      this.best = { gain, requests: this.#accepted.map(({ text }) => text) };
  }

  /** The second admin reads the preview, and approves unless the house loses by it. */
  async #approveResult(fixture: number): Promise<void> {
    await this.#day.pass(3 * HOUR);
    const path = `/api/fixtures/${fixture}/facts`;
    const result = { facts: { state: "final", score: [2, 1], halfTime: [1, 0] } };
    const preview = await this.#day.node.post(`${path}/preview`, result, OTHER);
    const { bookResult, multiples } = preview.body as {
      bookResult: number;
      multiples?: { bookResult: number };
    };
    if (preview.status >= 300 || bookResult < 0 || (multiples?.bookResult ?? 0) < 0) return;
    await this.#together("POST", path, result);
    await this.#day.pass(1_000);
    this.met.results++;
  }

  /** Sends each request of the inbox with whatever approval he finds there, and then makes room for more. */
  async #useInbox(): Promise<void> {
    const { node } = this.#day;
    const { approvals } = (await node.get("/api/admin/inbox", { as: "admin" })).body as InboxAnswer;
    for (const { id, method, path, body, approval } of approvals) {
      if (approval)
        await node.call(method, path, { as: "admin", body, headers: { "book-approval": approval } });
      await this.#day.admin("DELETE", `/api/admin/inbox/${id}`);
    }
  }

  /** Tries each route that names something of the customer on each of his open stakes in this play. */
  async #collect(random: Random, focus: Focus): Promise<void> {
    const query = { userId: focus.customer as UserId, status: "open", limit: 6 } as const;
    const open = {
      bets: this.#book.bets(query).items.filter(({ gameId }) => focus.games.includes(gameId)),
      multiples: this.#book.multiples
        .list(query)
        .items.filter(({ legs }) => focus.games.includes(legs[0]!.picks[0]!.gameId))
        .map(({ id, cost }) => ({ id, stake: cost })),
    };
    for (const move of COLLECTING) {
      const kind = /(\w+)\/:/.exec(move.name)?.[1] as keyof typeof open;
      const owned = open[kind] ?? (random.below(10) === 0 ? [undefined] : []);
      for (const own of owned) await this.#send(move, random, { ...focus, ...(own && { own }) });
    }
  }

  async #open(random: Random): Promise<() => Focus> {
    const play = ++this.#plays;
    const { log } = this.#day.node;
    // A stop that he has pulled would suspend the markets of all later plays.
    await this.#day.admin("POST", "/api/admin/emergency-stop/end", { seenIndex: this.#book.index });
    const before = this.#book.games({ limit: 1 }).items[0]?.id ?? 0;
    const answer = await this.#day.admin(
      "POST",
      "/api/fixtures",
      openingOf(random, { now: log.now(), play }),
    );
    const items = (answer.body["items"] ?? []) as { fixtureId?: number }[];
    const fixtures = items.flatMap(({ fixtureId }) => fixtureId ?? []);
    const customer = `friend${play}`;
    await this.#payIn(customer);
    return () => {
      const newest = this.#book.games({ limit: 1 }).items[0]?.id ?? 0;
      const games = Array.from({ length: newest - before }, (_, at) => before + at + 1);
      return { book: this.#book, now: log.now(), play, fixtures, games, customer };
    };
  }

  async #send(move: Move, random: Random, focus: Focus): Promise<void> {
    const { method, url, body } = requestOf(move, random, focus);
    const odds = oddsOf(focus);
    const as = move.route.access === "admin" ? "admin" : focus.customer;
    const answer = await this.#day.node.call(method, url, { as, body, key: freshKey() });
    if (answer.status >= 500) throw new Error(`${method} ${url} ${JSON.stringify(body)}: ${answer.text}`);
    if (answer.status !== 400 || answer.commandIndex !== undefined) this.reached.add(move.name);
    if (answer.status >= 300) return;
    if (focus.own && body?.["stake"] !== undefined) this.met.parts++;
    const hasMoved = oddsOf(focus).some((each, at) => each !== null && each !== odds[at]);
    this.#learn(move, hasMoved ? WEIGHT.movedOdds : WEIGHT.accepted);
    this.#accepted.push({ move, text: `${as}: ${method} ${url} ${JSON.stringify(body)}` });
  }

  #learn(move: Move, weight: number): void {
    this.#weights.set(move, Math.max(weight, this.#weights.get(move) ?? 0));
  }

  async #payIn(userId: string): Promise<void> {
    await this.#day.node.get("/api/balance", { as: userId });
    if (this.#book.rules().verifiedOnly === true)
      await this.#together("PUT", `/api/admin/users/${userId}/terms`, { verified: true, reason: "A test" });
    await this.#together("POST", "/api/admin/payments", {
      userId,
      kind: "deposit",
      amount: PAID_IN,
      reference: userId,
    });
  }

  async #together(method: string, path: string, body: object): Promise<void> {
    const asked = await this.#day.admin(method, path, body);
    if (asked.status < 300) return;
    const headers = { "book-approval": String(asked.body["approval"]) };
    const answer = await this.#day.node.call(method, path, { ...OTHER, body, key: freshKey(), headers });
    if (answer.status >= 300) throw new Error(answer.text);
  }
}

function oddsOf({ book, games }: Focus): (number | null)[] {
  return games.flatMap((id) => book.game(gameId(id))?.outcomes.map(({ odds }) => odds) ?? []);
}

function weighted(random: Random, moves: readonly Move[], weights: ReadonlyMap<Move, number>): Move {
  // Stakes are refused for many reasons, so their routes never count as useless.
  const weightOf = (move: Move) =>
    move.route.secondPerson === "noStaff" ? WEIGHT.staking : (weights.get(move) ?? WEIGHT.refused);
  let left = random.fraction() * moves.reduce((sum, move) => sum + weightOf(move), 0);
  return moves.find((move) => (left -= weightOf(move)) < 0) ?? moves[0]!;
}
