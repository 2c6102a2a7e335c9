// Random commands for a book with fixtures. They look at the book, so that most are accepted and many touch a limit.

import { type Command, type GameView, type MarketKind, userId, type Verdict } from "../../src/index.ts";
import { SINCE } from "../../src/kernel/base/versions.ts";
import { placesOf } from "../../src/markets/market-kind.ts";
import { outcomeNames } from "../../src/markets/market-names.ts";
import { HOUR } from "../fixtures.ts";
import { Random } from "../support/random.ts";
import { command, type Desk, type Fields, type Market, match, NO_LIMITS, race, reason } from "./desk.ts";

export const USERS = ["alice", "bob", "carol"];

export interface LifeOptions {
  /** Adds what the naive book lacks: all strategies, closing times, expiring prices, postponements, limits, rules. */
  readonly everything: boolean;
  readonly force: boolean;
}

export class RandomLife {
  readonly #desk: Desk;
  readonly #random: Random;
  readonly #options: LifeOptions;

  constructor(desk: Desk, seed: number, options: LifeOptions) {
    this.#desk = desk;
    this.#random = new Random(seed);
    this.#options = options;
  }

  /** Apply each command before taking the next. Time passes between them. */
  *commands(fixtures: number): Generator<Command> {
    for (const actor of USERS) yield command("openAccount", { actor });
    for (let number = 1; number <= fixtures; number++) {
      yield command("putFixture", this.#fixture(`fixture-${number}`));
      const gameIds = this.#desk.book.fixture(`fixture-${number}`)?.gameIds ?? [];
      for (let step = 0; step < 90 && gameIds.length > 0; step++) {
        this.#desk.now += this.#random.below(1000);
        const game = this.#desk.game(this.#random.pick(gameIds));
        if (this.#options.everything && this.#chance(7)) yield this.#timesAndRules(game);
        else if (this.#chance(step < 70 ? 15 : 50))
          yield this.#chance(50) ? this.#money() : this.#correction(game);
        else yield step < 70 ? this.#trade(game) : this.#result(game);
      }
    }
  }

  /** Any command on a game, however old. */
  revisit(game: GameView): Command {
    if (this.#chance(30)) return this.#trade(game);
    return this.#chance(40) ? this.#correction(game) : this.#result(game);
  }

  /** Any result that the game allows. */
  verdict(game: GameView): Verdict {
    const places = game.places ?? 1;
    const running = this.#shuffled(game.outcomes.filter(({ withdrawn }) => !withdrawn).map(({ key }) => key));
    const winners = running.slice(0, places + this.#random.below(3));
    const ranked = (grade: (rank: number) => string) => ({
      grades: game.outcomes.map(({ key, withdrawn }) => (withdrawn ? "void" : grade(running.indexOf(key)))),
    });
    const part = this.#random.pick(["1/2", "1/3", "2/5", "15/32", "lost"]);
    if (this.#chance(10)) return { push: true };
    if (this.#chance(20)) return ranked((rank) => (rank < places ? "halfWon" : "halfLost"));
    if (this.#chance(30))
      return ranked((rank) => (rank < places - 1 ? "won" : rank <= places ? part : "lost"));
    return winners.length === 1 ? { winner: winners[0]! } : { winners };
  }

  #fixture(ref: string): Fields<"putFixture"> {
    const random = this.#random;
    const isRace = this.#chance(40);
    const fixture = isRace ? race(5 + random.below(3), []) : match([]);
    const kinds: MarketKind[] = isRace
      ? [
          { type: "outright", line: 4 },
          { type: "outright", line: random.pick([8, 12]) },
        ]
      : [
          { type: "total", line: 1 + random.below(12), ...(this.#chance(40) && { period: "firstHalf" }) },
          { type: "handicap", line: random.below(11) - 5 },
          this.#chance(25)
            ? { type: random.pick(["correctScore", "europeanHandicap"]), line: 4 }
            : { type: random.pick(["1x2", "doubleChance", "drawNoBet", "bothScore", "halfFull"]) },
        ];
    const markets = kinds.map((kind) => ({
      ...kind,
      pricing: this.#pricing(kind, outcomeNames(kind, fixture.participants).length),
    }));
    const inPlay = !this.#options.everything || this.#chance(50);
    return {
      ...fixture,
      ref,
      markets,
      inPlay,
      startsAt: this.#desk.now + (inPlay ? 0 : 30_000),
      delayMs: random.pick([0, 0, 1500]),
    };
  }

  #pricing(kind: MarketKind, outcomes: number): Market["pricing"] {
    const margin = this.#random.magnitude(200, 20_000);
    if (!this.#options.everything || placesOf(kind) > 1 || this.#chance(30)) {
      const growing = {
        margin: this.#random.below(margin >> 3),
        marginMax: margin * this.#random.pick([1, 1, 30]),
      };
      return {
        ...(this.#desk.book.version >= 3 && this.#chance(60) ? growing : { margin }),
        pushBp: this.#random.pick([0, 1250, 2500]),
        odds: Array.from({ length: outcomes }, () => this.#odds(outcomes)),
      };
    }
    const prior = Array.from({ length: outcomes }, (_, at) => Math.floor((10_000 + at) / outcomes));
    return {
      margin,
      prior,
      virtualStake: 10_000,
      strategy: this.#random.pick(["ratio/pre", "ratio/post", "cpmm", "lmsr", "tote"]),
    };
  }

  #trade(game: GameView): Command {
    const { id: gameId, fixtureId = 0, outcomes, status } = game;
    if (status !== "open" && this.#chance(70)) {
      if (status === "closed") return command("rescheduleGame", { gameId, reason });
      const keepPrices = game.pricesOutOfDate === true && this.#chance(70);
      return command("resumeGame", { gameId, reason, ...(keepPrices && { keepPrices }) });
    }
    if (this.#chance(12)) return command("expire", { actor: "system" });
    if (this.#chance(3)) return command(this.#random.pick(["suspendGame", "closeGame"]), { gameId });
    if (this.#chance(6))
      return command("changeFixture", { fixtureId, to: this.#chance(30) ? "suspended" : "open" });
    if (this.#chance(12)) {
      const odds = outcomes.map(({ withdrawn }) =>
        withdrawn || this.#chance(4) ? 0 : this.#odds(outcomes.length),
      );
      return command("setPrices", {
        gameId,
        odds,
        ...(this.#options.everything && this.#chance(30) && { validMs: 5000 }),
      });
    }
    if (this.#chance(15))
      return command(this.#desk.book.version >= 3 && this.#chance(60) ? "requestCashOut" : "cashOut", {
        ...this.#someBet(game),
        price: 1,
        accept: "any",
      });
    const position = this.#random.below(outcomes.length);
    const stake = this.#chance(35)
      ? Math.min(outcomes[position]!.cap, 50_000) + this.#random.pick([0, 0, 0, 1])
      : this.#random.magnitude(1, 2000);
    const more = {
      actor: this.#random.pick(USERS),
      accept: this.#random.pick(["exact", "better", "any", "any"]),
    };
    return command("placeBet", this.#desk.slip(gameId, position + 1, Math.max(1, stake), more));
  }

  #correction(game: GameView): Command {
    const why = { reason, force: this.#options.force && this.#chance(30) };
    if (this.#chance(game.type === "outright" ? 45 : 2)) {
      const { key } = this.#random.pick(game.outcomes.filter(({ withdrawn }) => !withdrawn));
      const deduction =
        this.#options.everything && this.#chance(50)
          ? this.#random.pick([0, "rule4"])
          : 5 * this.#random.below(19);
      return command("withdrawOutcome", { gameId: game.id, outcome: key, deduction, ...why });
    }
    if (this.#chance(25)) {
      const from = this.#desk.now - this.#random.below(30_000);
      const span = { from, ...(this.#chance(80) && { until: from + 5000 }), ...why };
      return this.#desk.book.version >= SINCE.positions && from % 3 === 0
        ? command("voidFixtureBets", { fixtureId: game.fixtureId!, ...span })
        : command("voidBets", { gameId: game.id, ...span });
    }
    const sold = this.#desk.book.bets({ gameId: game.id, status: "cashedOut" }).items[0];
    if (sold !== undefined && this.#desk.book.version >= SINCE.salesCanBeUndone && this.#chance(40))
      return command("voidSale", { betId: this.#chance(90) ? sold.id : this.#someBet(game).betId, ...why });
    return command("voidBet", {
      betId: this.#someBet(game).betId,
      ...(this.#chance(50) && { odds: this.#odds(3) }),
      ...why,
    });
  }

  #result(game: GameView): Command {
    const { id: gameId, fixtureId = 0, status } = game;
    if (this.#chance(45)) return command("recordFacts", { fixtureId, facts: this.#facts(game), reason });
    if (this.#chance(15)) return command("voidGame", { gameId, reason });
    if (status === "open" || status === "suspended") return command("closeGame", { gameId });
    if (status === "closed") return command("settleGame", { gameId, ...this.verdict(game) });
    if (this.#chance(50)) return this.#money();
    return command("resettleGame", { gameId, ...this.verdict(game), voided: status === "voided", reason });
  }

  #facts({ type, fixtureId = 0, outcomes }: GameView): Fields<"recordFacts">["facts"] {
    if (type !== "outright") {
      const halfTime = [this.#random.below(2), this.#random.below(2)] as const;
      const score = [halfTime[0] + this.#random.below(2), halfTime[1] + this.#random.below(2)] as const;
      if (this.#chance(20)) return { state: "halfTime", halfTime };
      return this.#chance(20)
        ? { state: "abandoned", score, ...(this.#chance(50) && { halfTime }) }
        : { state: "final", score, halfTime };
    }
    const { gameIds, withdrawn = [] } = this.#desk.book.fixture(fixtureId)!;
    const games = gameIds.map((id) => this.#desk.game(id));
    // A non-runner that has voided all markets is in none of them.
    const running = [...outcomes.keys()]
      .filter((at) => withdrawn.every(({ participant }) => participant !== at + 1))
      .filter((at) => games.every((game) => !game.outcomes[at]?.withdrawn));
    if (running.length < 3 || this.#chance(10)) return { state: "abandoned" };
    const groups = Map.groupBy(
      this.#shuffled(running).map((at) => at + 1),
      () => this.#random.below(4),
    );
    return { state: "final", order: [...groups.values()] };
  }

  #money(): Command {
    const user = this.#random.pick(USERS);
    const { balance, withdrawable } = this.#desk.book.account(userId(user))!;
    if (this.#chance(balance < 0 ? 60 : 3)) return command("writeOff", { userId: user, reason });
    if (this.#desk.book.version >= 7 && this.#chance(10))
      return command("creditCustomer", {
        userId: user,
        amount: this.#random.pick([1, 700, 90_000_000]),
        reason,
      });
    if (this.#desk.book.version >= SINCE.creditReversals && this.#chance(15)) {
      const { items } = this.#desk.book.transactions(userId(user), { limit: 200 });
      return command("reverseCredit", {
        userId: user,
        creditId: items.find((row) => row.credit)?.creditId ?? 1,
        amount: this.#random.pick([1, 350, 700, 701]),
        reason,
      });
    }
    if (this.#desk.book.version >= SINCE.leaderships && this.#chance(3))
      return command("beginLeadership", { id: String(this.#random.below(4)).repeat(16), term: 1 });
    if (this.#chance(10)) {
      return command("setTerms", {
        userId: user,
        ...this.#random.pick([{}, {}, { stakeMax: 900 }, { shareBp: 3333 }]),
        reason,
      });
    }
    if (balance < 2000) return command("deposit", { actor: user, amount: 20_000 });
    return command("withdraw", {
      actor: user,
      amount: Math.max(1, withdrawable + this.#random.pick([-1000, 0, 1])),
    });
  }

  #timesAndRules({ fixtureId = 0 }: GameView): Command {
    if (this.#chance(15)) return command("recordFacts", { fixtureId, facts: { state: "postponed" } });
    if (this.#chance(10)) return command("setRules", { shareBp: this.#random.pick([9000, 10_000]), reason });
    if (this.#chance(25)) {
      const limits = {
        ...NO_LIMITS,
        [this.#random.pick(["stake", "loss"])]: { day: this.#random.magnitude(3000, 50_000) },
      };
      return command("setLimits", { actor: this.#random.pick(USERS), limits });
    }
    if (this.#chance(30)) {
      this.#desk.now += this.#random.pick([13, 49]) * HOUR;
      return command("expire", { actor: "system" });
    }
    const { ref, name, participants } = this.#desk.book.fixture(fixtureId)!;
    return command(
      "putFixture",
      match([], { ref, name, participants, startsAt: this.#desk.now + 3000, inPlay: this.#chance(70) }),
    );
  }

  #someBet({ id }: GameView): { betId: number; actor: string } {
    const { items } = this.#desk.book.bets({ gameId: id });
    const bet = items[this.#random.below(items.length)];
    return { betId: bet?.id ?? 999_999, actor: bet?.userId ?? "alice" };
  }

  #odds(outcomes: number): number {
    return 10_100 + 100 * this.#random.below(outcomes * outcomes * 50);
  }

  #chance(percent: number): boolean {
    return this.#random.below(100) < percent;
  }

  #shuffled<Item>(items: readonly Item[]): Item[] {
    const left = [...items];
    return items.flatMap(() => left.splice(this.#random.below(left.length), 1));
  }
}
