import { shown, wrong } from "../check-arguments.ts";
import type { Commands } from "../commands.ts";
import type { Answer } from "../http-client.ts";
import { leastOdds } from "../least-odds.ts";
import type { QuorumbookClient } from "../quorumbook-client.ts";
import type { Balance, Game, Page, User } from "../types.ts";
import * as check from "./check-order.ts";
import {
  BET_STATUSES,
  listChecks,
  PAGE_CHECKS,
  readOptions,
  pageOf,
  QUESTION_STATUSES,
  readListQuery,
} from "./list-query.ts";
import type {
  AnswerOrder,
  CustomerAccount,
  LeaderboardRow,
  ListQuery,
  MoneyOrder,
  Question,
  QuestionName,
  QuestionOffer,
  QuestionResult,
  SettledQuestion,
  Ticket,
} from "./plain-values.ts";
import { answerNamed, gameIdOf, newGameOf, payoutsOf, questionOf, ticketOf } from "./questions.ts";
import { refusal, valueOf, written } from "./refusal.ts";

/** A client that has signed in. What a released method takes may not grow, so it leaves out the later methods. */
type Login = Omit<QuorumbookClient, "write" | "changes" | "forUser" | "hasKey" | "giveUp">;

/** Each login may reach another node, and must still see what the other logins have just done. */
const FRESH = { consistency: "linearizable" } as const;
/** The most that the routes take at once. */
const PAGE_SIZE = 200;
const NAMES_MAX = 50;
/** The tokens of this many users of a site are kept. */
const SITE_USERS_MAX = 10_000;

/**
 * Runs a game of questions on a server, with the methods of betting-core's `openBookmaker`. An admin asks, settles and
 * reads the lists. Each customer bets with their own login. With the key of a site's book, it does all of that itself,
 * and a customer is the site's id of a user.
 *
 * A method rejects with a `TypeError` or a `RangeError` for a wrong argument, and with a `Refusal` if the server says no.
 * A write is repeated until its outcome is known.
 */
export class RemoteBookmaker {
  readonly #admin: Commands;
  readonly #customers = new Map<string, Login>();
  readonly #site: QuorumbookClient | undefined;

  /** @param admin a client that has signed in as an admin, or that has the key of a site's book */
  constructor(admin: Login) {
    if (hasKey(admin)) {
      this.#site = admin;
      this.#admin = admin.commands;
      return;
    }
    const { username, role } = userOf("RemoteBookmaker", admin);
    // A trader could settle, but would then be refused the names of the winners.
    if (role !== "admin")
      throw new RangeError(`RemoteBookmaker needs an admin, but ${username} has the role ${role}.`);
    this.#admin = admin.commands;
  }

  /** Lets a customer bet and pay under their user name. @param client a client that has signed in as that customer */
  addCustomer(client: Login): void {
    this.#customers.set(userOf("addCustomer", client).username, client);
  }

  /** Opens a question with any answers. Without `odds` it is a pool, in which the winners share all stakes. */
  async ask(offer: QuestionOffer): Promise<Question> {
    check.order(
      "ask",
      offer,
      { text: check.text, answers: check.texts },
      { odds: check.pricing, depth: check.depth, closesAt: check.moment, key: check.key },
    );
    const game = newGameOf(offer, valueOf(await this.#admin.rules()));
    return questionOf(await written((key) => this.#admin.createGame(game, key), offer.key));
  }

  /** Places a bet with the customer's own login. */
  async bet(order: AnswerOrder): Promise<Ticket> {
    const needed = { customer: check.text, question: check.id, pick: check.text, stakeCents: check.cents };
    check.order("bet", order, needed, { odds: check.odds, tolerance: check.tolerance, key: check.key });
    const { customer, odds, tolerance } = order;
    if (tolerance !== undefined && odds === undefined)
      throw new TypeError("bet: tolerance needs the odds that the customer saw.");
    const own = this.#loginOf(customer);
    const game = await gameNamed(own, order.question);
    if (odds !== undefined && game.strategy === "tote")
      throw new RangeError("bet: a pool cannot promise odds. Leave odds out.");
    const request = {
      gameId: game.id,
      outcome: answerNamed(game, order.pick),
      stake: order.stakeCents,
      // Odds of 2 are on every tick, and `any` ignores them.
      odds: odds ?? 2,
      accept: odds === undefined || tolerance ? "any" : "better",
      ...(odds !== undefined && tolerance ? { minOdds: leastOdds(odds, tolerance) } : {}),
    } as const;
    const { bet } = await written((key) => own.placeBet(request, key), order.key);
    if (game.pool === undefined) return ticketOf(bet, game, customer);
    // The bet stands even if this read fails. An error would invite the caller to place it again.
    const read = await own.call("GET /api/bets/:id", { params: { id: bet.id }, query: FRESH });
    return ticketOf(bet, game, customer, read.ok ? read.value : bet);
  }

  /** Ends all betting on a question. */
  async closeBetting(order: { readonly question: QuestionName }): Promise<Question> {
    return questionOf(await this.#close(await this.#gameIn("closeBetting", order)));
  }

  /** Pays the bets on a question, and says who won what. Another answer with a `reason` corrects the result. */
  async settle(result: QuestionResult): Promise<SettledQuestion> {
    check.order(
      "settle",
      result,
      { question: check.id, answer: check.answer },
      { reason: check.text, undoCorrection: check.count },
    );
    const { question, answer, undoCorrection } = result;
    const before = await gameNamed(this.#admin, question);
    const winners = [answer].flat().map((each) => answerNamed(before, each));
    if (new Set(winners).size < winners.length)
      throw new RangeError("settle: answer names an answer twice. Name each answer of a dead heat once.");
    const verdict = winners.length === 1 ? { winner: winners[0]! } : { winners };
    const { id, status } = await this.#close(before);
    const told = winners.toSorted().join();
    // A correction to the present result could undo one that overtakes it.
    const isPresent =
      status === "settled" && told === (before.winners ?? [before.winner ?? ""]).toSorted().join();
    const reason = isPresent ? undefined : result.reason;
    if (reason !== undefined && status !== "closed") {
      const replaced = await this.#replacedResults(id);
      if (replaced.includes(told) && undoCorrection !== replaced.length)
        throw refusal(
          "already_settled",
          `A correction has replaced this result, so nothing was done. To go back to it, add undoCorrection: ${replaced.length}.`,
        );
    }
    const { game } = await written((key) =>
      reason === undefined || status === "closed"
        ? this.#admin.call("POST /api/games/:id/settle", { params: { id }, body: verdict }, key)
        : this.#admin.resettle(id, verdict, reason, key, { voided: status === "voided" }),
    );
    const tickets = await this.#ticketsOn(game).catch(unread("The question is settled, but its payouts"));
    return { ...questionOf(game), payouts: payoutsOf(tickets) };
  }

  /** Returns the stakes on a question that has no result yet. */
  async callOff(order: { readonly question: QuestionName }): Promise<Question> {
    const { id } = await this.#gameIn("callOff", order);
    return questionOf(
      await written((key) => this.#admin.call("POST /api/games/:id/void", { params: { id }, body: {} }, key)),
    );
  }

  /** Pays in with the customer's own login. In a book with a cashier, the money arrives once the cashier confirms it. */
  deposit(order: MoneyOrder): Promise<CustomerAccount> {
    return this.#moveMoney("deposit", order);
  }

  /** Pays out with the customer's own login. */
  withdraw(order: MoneyOrder): Promise<CustomerAccount> {
    return this.#moveMoney("withdraw", order);
  }

  /** Shows a customer's money. A newcomer's welcome gift shows only in `availableCents`. */
  async account(customer: string): Promise<CustomerAccount> {
    const money = await this.#balanceOf("account", customer);
    if (money !== undefined) return accountOf(customer, money);
    return {
      ...accountOf(customer, money),
      availableCents: valueOf(await this.#admin.rules()).welcome.amount,
    };
  }

  /** Resolves to undefined if there is no such question. */
  async findQuestion(question: QuestionName): Promise<Question | undefined> {
    check.order("findQuestion", { question }, { question: check.id });
    const game = await findGame(this.#admin, gameIdOf(idOf(question)));
    return game && questionOf(game);
  }

  /** Lists a page of questions, newest first. */
  questions(query: ListQuery<Question["status"]>): Promise<Question[]>;
  /** Lists all questions, newest first. */
  questions(): Promise<Question[]>;
  async questions(query?: unknown): Promise<Question[]> {
    const page = readListQuery("questions", query, QUESTION_STATUSES);
    return pageOf("questions", (await this.#games()).map(questionOf), page);
  }

  /** Lists a page of the names of the users with the role `bettor`, sorted. */
  customers(query: {
    readonly limit?: number;
    readonly after?: string | null | undefined;
  }): Promise<string[]>;
  /** Lists the names of all users with the role `bettor`, sorted. */
  customers(): Promise<string[]>;
  async customers(options?: unknown): Promise<string[]> {
    const page = readOptions("customers", options, PAGE_CHECKS);
    const names = await this.#customerNames();
    return pageOf(
      "customers",
      names.sort().map((id) => ({ id })),
      page,
    ).map(({ id }) => id);
  }

  /** Lists only the first `limit` rows of the leaderboard. */
  leaderboard(query: { readonly limit?: number }): Promise<LeaderboardRow[]>;
  /** Ranks the customers by their profit. The book must have the rule `table`. */
  leaderboard(): Promise<LeaderboardRow[]>;
  async leaderboard(options?: unknown): Promise<LeaderboardRow[]> {
    const { limit } = readOptions("leaderboard", options, { limit: PAGE_CHECKS.limit });
    const all = await allOf((page) => this.#admin.call("GET /api/table", { query: { ...page, ...FRESH } }));
    const rows = all.slice(0, limit);
    const nameOf = await this.#namesIn(rows);
    return rows.map(({ rank, userId, result, staked, bets }) => ({
      rank: rank!,
      customer: nameOf(userId),
      profitCents: result,
      stakeCents: staked,
      bets,
    }));
  }

  /** Lists the single bets on a question, newest first. */
  betsOn(subject: { readonly question: QuestionName } & ListQuery<Ticket["status"]>): Promise<Ticket[]>;
  async betsOn(
    subject: { readonly question: QuestionName } & ListQuery<Ticket["status"]>,
    query?: unknown,
  ): Promise<Ticket[]> {
    readOptions("The second argument of betsOn", query, {});
    check.order("betsOn", subject, { question: check.id }, listChecks(BET_STATUSES));
    return pageOf("betsOn", await this.#ticketsOn(await gameNamed(this.#admin, subject.question)), subject);
  }

  /** Lists a page of a customer's single bets on questions, newest first. */
  bets(customer: string, query: ListQuery<Ticket["status"]>): Promise<Ticket[]>;
  /** Lists a customer's single bets on questions, newest first. */
  bets(customer: string): Promise<Ticket[]>;
  async bets(customer: string, query?: unknown): Promise<Ticket[]> {
    const page = readListQuery("bets", query, BET_STATUSES);
    return pageOf("bets", await this.#ticketsOf(customer), page);
  }

  async #ticketsOf(customer: string): Promise<Ticket[]> {
    const id = (await this.#balanceOf("bets", customer))?.userId;
    if (id === undefined) return [];
    const bets = await allOf((query) =>
      this.#admin.call("GET /api/admin/users/:id/bets", { params: { id }, query }),
    );
    const games = new Map((await this.#games()).map((game) => [game.id, game]));
    return bets
      .filter(({ gameId }) => games.has(gameId))
      .map((bet) => ticketOf(bet, games.get(bet.gameId)!, customer));
  }

  async #customerNames(): Promise<string[]> {
    if (this.#site) {
      const users = await allOf((page) =>
        this.#admin.call("GET /api/site/users", { query: { ...page, ...FRESH } }),
      );
      return users.map(({ userId }) => userId);
    }
    const users = await allOf((query) => this.#admin.call("GET /api/auth/users", { query }));
    return users.filter(({ role }) => role === "bettor").map(({ username }) => username);
  }

  #loginOf(customer: string): Commands {
    if (this.#site) {
      if (this.#customers.size >= SITE_USERS_MAX) this.#customers.clear();
      const user = this.#customers.get(customer) ?? this.#site.forUser(customer);
      this.#customers.set(customer, user);
      return user.commands;
    }
    const client = this.#customers.get(customer);
    // The client may have signed in as somebody else since it was added.
    if (client?.user?.username === customer) return client.commands;
    throw refusal(
      "unauthenticated",
      `${shown(customer)} has not signed in. Give their own client to addCustomer.`,
    );
  }

  async #moveMoney(type: "deposit" | "withdraw", order: MoneyOrder): Promise<CustomerAccount> {
    check.order(type, order, { customer: check.text, amountCents: check.cents }, { key: check.key });
    if (this.#site) return await this.#transfer(type === "deposit" ? type : "withdrawal", order);
    const own = this.#loginOf(order.customer);
    await written((key) => own[type](order.amountCents, key), order.key);
    return accountOf(
      order.customer,
      await own.balance().then(valueOf).catch(unread("The payment is accepted, but the balance")),
    );
  }

  /** The key is the transfer's reference too, so it counts once for ever. */
  async #transfer(kind: "deposit" | "withdrawal", order: MoneyOrder): Promise<CustomerAccount> {
    const { customer: userId, amountCents: amount } = order;
    await written(
      (key) =>
        this.#admin.call("POST /api/admin/payments", { body: { userId, kind, amount, reference: key } }, key),
      order.key,
    );
    return await this.account(userId).catch(unread("The payment is accepted, but the balance"));
  }

  async #balanceOf(method: string, customer: string): Promise<Balance | undefined> {
    check.order(method, { customer }, { customer: check.text });
    const user = this.#site ? { id: customer } : valueOf(await this.#admin.userNamed(customer));
    if (user === null) return undefined;
    const answer = await this.#admin.call("GET /api/admin/users/:id", {
      params: { id: user.id },
      query: FRESH,
    });
    return !answer.ok && answer.problem.code === "not_found" ? undefined : valueOf(answer);
  }

  #games(): Promise<Game[]> {
    return allOf((page) =>
      this.#admin.call("GET /api/games", { query: { standalone: "true", ...page, ...FRESH } }),
    );
  }

  #gameIn(method: string, order: { readonly question: QuestionName }): Promise<Game> {
    check.order(method, order, { question: check.id });
    return gameNamed(this.#admin, order.question);
  }

  async #close(game: Game): Promise<Game> {
    const { id, status } = game;
    if (status !== "open" && status !== "suspended") return game;
    return await written((key) =>
      this.#admin.call("POST /api/games/:id/close", { params: { id }, body: {} }, key),
    );
  }

  /** Reads the audit log back to the game's first result. @returns the sorted winners that each correction has replaced */
  async #replacedResults(id: number): Promise<string[]> {
    const rows = await allOf(
      (page) => this.#admin.call("GET /api/admin/audit", { query: { ...page, ...FRESH } }),
      ({ gameId, action }) => gameId === id && ["settleGame", "voidGame", "createGame"].includes(action),
    );
    return rows
      .filter(({ gameId, action }) => gameId === id && action === "resettleGame")
      .map(({ before }) => before?.["winners"] ?? before?.["winner"])
      .map((winners) => (typeof winners === "string" ? winners.split(" ").sort().join() : ""));
  }

  async #ticketsOn(game: Game): Promise<Ticket[]> {
    const bets = await allOf((query) =>
      this.#admin.call("GET /api/admin/games/:id/bets", { params: { id: game.id }, query }),
    );
    const nameOf = await this.#namesIn(bets);
    return bets.map((bet) => ticketOf(bet, game, nameOf(bet.userId)));
  }

  /** The book has only ids. One without a user stands for itself. */
  async #namesIn(rows: readonly { readonly userId: string }[]): Promise<(id: string) => string> {
    if (this.#site) return (id) => id;
    const ids = [...new Set(rows.map(({ userId }) => userId))];
    const names = new Map<string, string>();
    for (let at = 0; at < ids.length; at += NAMES_MAX) {
      const query = { ids: ids.slice(at, at + NAMES_MAX).join(",") };
      for (const { id, username } of valueOf(await this.#admin.call("GET /api/auth/users", { query })).items)
        names.set(id, username);
    }
    return (id) => names.get(id) ?? id;
  }
}

function hasKey(client: Login | undefined): client is QuorumbookClient {
  return (client as Partial<QuorumbookClient> | undefined)?.hasKey === true;
}

function userOf(method: string, client: Login | undefined): User {
  if (client?.user !== undefined) return client.user;
  throw wrong(`The argument of ${method}`, "a QuorumbookClient that has signed in", client);
}

/** A read that fails after a write must not look like a refusal of that write. */
function unread(what: string): (cause: unknown) => never {
  return (cause) => {
    throw new Error(`${what} could not be read.`, { cause });
  };
}

function accountOf(customer: string, money: Balance | undefined): CustomerAccount {
  const { balance = 0, withdrawable = balance, openStake = 0 } = money ?? {};
  return {
    customer,
    balanceCents: balance,
    availableCents: Math.max(0, balance),
    withdrawableCents: withdrawable,
    openStakeCents: openStake,
  };
}

function idOf(question: QuestionName): string {
  return typeof question === "string" ? question : question.id;
}

async function findGame(commands: Commands, id: number | undefined): Promise<Game | undefined> {
  if (id === undefined) return undefined;
  const answer = await commands.call("GET /api/games/:id", { params: { id }, query: FRESH });
  if (!answer.ok && answer.problem.code === "game_not_found") return undefined;
  const game = valueOf(answer);
  return game.fixtureId === undefined ? game : undefined;
}

async function gameNamed(commands: Commands, question: QuestionName): Promise<Game> {
  const game = await findGame(commands, gameIdOf(idOf(question)));
  if (game !== undefined) return game;
  throw refusal(
    "game_not_found",
    `There is no question ${shown(idOf(question))}. Give the id that ask returned.`,
  );
}

async function allOf<Item>(
  pageAt: (page: { limit: number; cursor?: string }) => Promise<Answer<Page<Item>>>,
  isLast: (item: Item) => boolean = () => false,
): Promise<Item[]> {
  const all: Item[] = [];
  let cursor: string | null = null;
  do {
    const page: Page<Item> = valueOf(await pageAt({ limit: PAGE_SIZE, ...(cursor !== null && { cursor }) }));
    all.push(...page.items);
    cursor = page.items.some(isLast) ? null : page.nextCursor;
  } while (cursor !== null);
  return all;
}
