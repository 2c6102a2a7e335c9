// The test users and their common actions.
import { randomUUID } from "node:crypto";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { type System } from "@quorumbook/test-support/system";
import { expect } from "vitest";
import { type Answer, expectStatus, Http } from "./http.ts";
import { defaults } from "./odds-oracle.ts";
import { ADMIN } from "./system.ts";

export interface Outcome {
  readonly key: string;
  readonly label: string;
  readonly odds: number | null;
  readonly cap: number;
  readonly staked: number;
}

export interface Game {
  readonly id: number;
  readonly question: string;
  readonly status: string;
  readonly outcomes: readonly Outcome[];
  readonly version: number;
  readonly totalStaked: number;
  readonly winner?: string;
  readonly closesAt?: string;
  readonly closedAt?: string;
  readonly settledAt?: string;
}

export interface Bet {
  readonly id: number;
  readonly gameId: number;
  readonly outcome: string;
  readonly stake: number;
  readonly odds: number;
  readonly potentialPayout: number;
  readonly status: string;
  readonly payout: number | null;
  readonly index: number;
}

export interface Placed {
  readonly bet: Bet;
  readonly balance: number;
  readonly seq: number;
  readonly game: { readonly id: number; readonly version: number; readonly outcomes: readonly Outcome[] };
}

export interface Balance {
  readonly userId: string;
  readonly balance: number;
  readonly withdrawable: number;
  readonly openStake: number;
  readonly seq: number;
}

export interface Page<Item> {
  readonly items: readonly Item[];
  readonly nextCursor: string | null;
}

export interface Session {
  readonly user: { readonly id: string; readonly username: string; readonly role: string };
  readonly accessToken: string;
  readonly expiresIn: number;
}

export interface Person {
  readonly id: string;
  readonly username: string;
  readonly token: string;
  /** Asks as this person. */
  readonly http: Http;
}

export const WELCOME = 10_000;
export const PASSWORD = "a-long-enough-Phrase-4711";

/** The context shared by all suites. */
export class World {
  readonly system: System;
  readonly anyone: Http;
  readonly admin: Person;

  constructor(system: System, admin: Person) {
    this.system = system;
    this.anyone = new Http(system.port);
    this.admin = admin;
  }

  static async of(system: System): Promise<World> {
    const http = new Http(system.port);
    const login = await http.post<Session>("/api/auth/login", ADMIN);
    expectStatus(login, 200);
    return new World(system, personOf(http, login.body));
  }

  /** A new bettor, whose account opens with the first request. */
  async bettor(): Promise<Person> {
    const credentials = { username: `b-${randomUUID().slice(0, 12)}`, password: PASSWORD };
    const registered = await this.anyone.post<Session>("/api/auth/register", credentials);
    expectStatus(registered, 201);
    return personOf(this.anyone, registered.body);
  }

  /** A new bettor with this much on the account. */
  async richBettor(balance = 10_000_000): Promise<Person> {
    const person = await this.bettor();
    await deposit(person, balance - WELCOME);
    return person;
  }

  /** A game whose terms give round odds, unless `fields` has others. */
  async game(fields: Readonly<Record<string, unknown>> = {}): Promise<Game> {
    const created = await this.#tryGame(fields);
    expectStatus(created, 201);
    return created.body;
  }

  /** A game that closes soon. The book refuses it if a stall outlasts that time, so it is then asked for again. */
  gameClosingIn(ms: number): Promise<Game> {
    return waitFor("a game is created before it closes", async () => {
      const closesAt = Date.now() + ms;
      const created = await this.#tryGame({ closesAt: new Date(closesAt).toISOString() });
      if (created.text.includes("/closesAt has passed") && Date.now() >= closesAt) return undefined;
      expectStatus(created, 201);
      return created.body;
    });
  }

  #tryGame(fields: Readonly<Record<string, unknown>>): Promise<Answer<Game>> {
    return this.admin.http.post<Game>("/api/games", {
      question: "Will it hold?",
      category: "real",
      outcomes: ["Yes", "No"],
      ...fields,
      pricing: { ...defaults, ...(fields["pricing"] as object | undefined) },
    });
  }

  /** Waits until every node has applied all that was acknowledged. Sockets and other programs send no index. */
  async catchUp(): Promise<void> {
    const { nodes } = await this.system.control.report();
    const reads = nodes.map(({ httpPort }) => new Http(httpPort).get("/api/rules?consistency=linearizable"));
    for (const answer of await Promise.all(reads)) expectStatus(answer, 200);
  }

  async read(gameId: number): Promise<Game> {
    const answer = await this.anyone.get<Game>(`/api/games/${gameId}?consistency=linearizable`);
    expectStatus(answer, 200);
    return answer.body;
  }

  /** An admin's step in the life of a game. */
  async act<Body = Game>(gameId: number, step: string, body: object = {}): Promise<Answer<Body>> {
    const answer = await this.admin.http.post<Body>(`/api/games/${gameId}/${step}`, body);
    expectStatus(answer, 200);
    return answer;
  }
}

export function personOf(http: Http, session: Session): Person {
  const { user, accessToken } = session;
  return { id: user.id, username: user.username, token: accessToken, http: http.as(accessToken) };
}

export const newKey = (): string => randomUUID();

export async function deposit(person: Person, amount: number): Promise<void> {
  expectStatus(await person.http.post("/api/deposits", { amount }, { key: newKey() }), 201);
}

export function tryBet(person: Person, body: object, key = newKey()): Promise<Answer<Placed>> {
  return person.http.post<Placed>("/api/bets", body, { key });
}

export async function place(person: Person, body: object, key = newKey()): Promise<Placed> {
  const answer = await tryBet(person, body, key);
  expectStatus(answer, 201);
  return answer.body;
}

/** A bet that accepts any odds. */
export function betOn(game: { readonly id: number }, outcome: string, stake: number): object {
  return { gameId: game.id, outcome, stake, odds: 1.5, accept: "any" };
}

export async function balanceOf(person: Person): Promise<Balance> {
  const answer = await person.http.get<Balance>("/api/balance?consistency=linearizable");
  expectStatus(answer, 200);
  return answer.body;
}

/** Call this only when each of the person's writes is known to be accepted or refused. */
export async function expectBalance(person: Person, expected: Partial<Balance>): Promise<void> {
  const balance = await balanceOf(person);
  assertNo("lost or doubled write", () => expect(balance).toMatchObject(expected));
}

/** Logs in a user whose account must have outlived a restart. */
export async function expectAccount(http: Http, username: string, password = PASSWORD): Promise<Session> {
  const login = await http.post<Session>("/api/auth/login", { username, password });
  assertNo("lost or doubled write", () => expect(login.status, `the login of ${username}`).not.toBe(401));
  expectStatus(login, 200);
  return login.body;
}
