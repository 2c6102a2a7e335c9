// @module-tag acceptance
// Settings from the environment (token lifetime, rate limits, bankroll, node count, first admin), and what survives a
// restart.
import { assertNo, waitFor } from "@quorumbook/test-support";
import { newSystem, startSystem, type System } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { bookIndex, expectRefusal, expectStatus, Http, type Problem } from "./support/http.ts";
import {
  type Balance,
  balanceOf,
  betOn,
  expectAccount,
  newKey,
  PASSWORD,
  type Person,
  personOf,
  place,
  type Session,
  World,
} from "./support/people.ts";
import { Socket } from "./support/socket.ts";
import { WITH_ADMIN } from "./support/system.ts";
import { without } from "./support/without.ts";
import { inSequence } from "../support/in-sequence.ts";

const TTL_S = 3;

describe("a system with other settings", () => {
  let system: System;
  let world: World;

  beforeAll(async () => {
    system = await startSystem({
      ...WITH_ADMIN,
      QUORUMBOOK_ACCESS_TTL: String(TTL_S),
      QUORUMBOOK_BANKROLL: "50000",
      QUORUMBOOK_NODES: "1",
    });
    world = await World.of(system);
  });

  afterAll(() => system?.close());

  const expired = (person: Person): Promise<unknown> =>
    waitFor("the token is no longer taken", async () => {
      const answer = await person.http.get("/api/balance");
      return answer.status === 401;
    });

  it("gives tokens the configured lifetime, and refuses expired ones", async () => {
    const credentials = { username: "expiring", password: PASSWORD };
    const registered = await world.anyone.post<Session>("/api/auth/register", credentials);
    expect(registered.body.expiresIn).toBe(TTL_S);
    const person = personOf(world.anyone, registered.body);
    await using socket = await Socket.open(system.port);
    await socket.ask({ type: "authenticate", token: person.token }, "authenticated");
    expectStatus(await person.http.get("/api/balance"), 200);
    await socket.next("balanceChanged");
    await expired(person);
    const none = await world.anyone.get<Problem>("/api/balance");
    const old = await person.http.get<Problem>("/api/balance");
    expectRefusal(old, 401, "unauthenticated");
    expect(without(old.body, "instance")).toEqual({
      ...without(none.body, "instance"),
      detail: expect.stringContaining("has expired"),
    });
    expectRefusal(await person.http.get("/api/auth/me"), 401, "unauthenticated");
    await socket.next("authExpired");

    // The personal stream has stopped, and flows again with a new token.
    const login = await world.anyone.post<Session>("/api/auth/login", credentials);
    const again = personOf(world.anyone, login.body);
    expectStatus(await again.http.post("/api/deposits", { amount: 1 }, { key: newKey() }), 201);
    await socket.settle();
    assertNo("wrongly granted access", () => expect(socket.all("balanceChanged")).toHaveLength(1));
    const late = { type: "placeBet", requestId: newKey(), ...betOn({ id: 1 }, "opt1", 10) };
    const refused = await socket.refusalOf(late);
    expect(refused["code"]).toBe("unauthenticated");
    await socket.ask({ type: "authenticate", token: again.token }, "authenticated");
    expectStatus(await again.http.post("/api/deposits", { amount: 1 }, { key: newKey() }), 201);
    expect(await socket.next("balanceChanged")).toMatchObject({ balance: 10_002 });
  });

  it("begins with the bankroll that was given, and risks no more", async () => {
    const admin = (await World.of(system)).admin.http;
    const book = await admin.get<{ openingBankroll: number }>("/api/admin/book");
    expect(book.body.openingBankroll).toBe(50_000);
    const body = { question: "Q?", category: "real", outcomes: ["a", "b"], pricing: { margin: 50_001 } };
    expectRefusal(await admin.post("/api/games", body), 422, "house_underfunded");
  });

  it("runs as many nodes as were asked for", async () => {
    const nodes = await system.status();
    expect(nodes.map(({ nodeId, role }) => [nodeId, role])).toEqual([["node1", "leader"]]);
  });

  it("limits wrong logins to ten a minute", async () => {
    let wrong = 0;
    const limited = await waitFor("logins are limited", async () => {
      const answer = await world.anyone.post("/api/auth/login", { username: "nobody", password: PASSWORD });
      wrong += 1;
      return answer.status === 429 && answer;
    });
    expect(wrong).toBeLessThanOrEqual(11);
    expectRefusal(limited, 429, "rate_limited");
    expect(limited.headers["retry-after"]).toMatch(/^[1-9]\d*$/);
  });
});

describe("a system without a configured admin", () => {
  const assertStillNo = inSequence();
  let system: System;
  let first: { readonly username: string; readonly password: string };
  let bettor: Person;
  let before: Balance;

  const printedAdmin = (): { username: string; password: string } | undefined => {
    const found = /admin: (\S+), password: (\S+)/.exec(system.program.output);
    return found === null ? undefined : { username: found[1]!, password: found[2]! };
  };

  beforeAll(async () => {
    system = await newSystem({ settings: { QUORUMBOOK_RATE_LIMIT: "0", QUORUMBOOK_NODES: "1" } });
    await system.startByNpm(["--fresh"]);
  });

  it("makes one with a random password and prints it", async () => {
    first = printedAdmin()!;
    expect(first).toBeDefined();
    expect(first.password.length).toBeGreaterThanOrEqual(16);
    const http = new Http(system.port);
    const login = await http.post<Session>("/api/auth/login", first);
    expectStatus(login, 200);
    expect(login.body.user.role).toBe("admin");
    const world = new World(system, personOf(http, login.body));
    bettor = await world.bettor();
    const game = await world.game();
    await place(bettor, betOn(game, "opt1", 100));
    before = await balanceOf(bettor);
  });

  it("ends cleanly when Ctrl-C is pressed twice", async () => {
    const twice = { toGroup: "SIGINT" } as const;
    const { exitCode, leftBehind } = await system.stop(twice, twice);
    expect({ exitCode, leftBehind }).toEqual({ exitCode: 0, leftBehind: [] });
  });

  it("keeps its data over a restart, and prints the password only once", async () => {
    await system.startByNpm();
    expect(printedAdmin()).toBeUndefined();
    const http = new Http(system.port);
    await expectAccount(http, first.username, first.password);
    const token = (await expectAccount(http, bettor.username)).accessToken;
    const balance = await http.get<Balance>("/api/balance?consistency=linearizable", { token });
    expectStatus(balance, 200);
    assertStillNo("lost or doubled write", () => expect(balance.body).toEqual(before));
    expect(bookIndex(balance)).toBeGreaterThan(0);
    const { exitCode, leftBehind } = await system.stop("SIGINT");
    expect({ exitCode, leftBehind }).toEqual({ exitCode: 0, leftBehind: [] });
  });

  it("starts empty with --fresh", async () => {
    await system.startByNpm(["--fresh"]);
    const http = new Http(system.port);
    const old = { username: bettor.username, password: PASSWORD };
    expectRefusal(await http.post("/api/auth/login", old), 401, "invalid_credentials");
    const games = await http.get<{ items: unknown[] }>("/api/games?consistency=linearizable");
    expect(games.body.items).toEqual([]);
    expect(printedAdmin()!.password).not.toBe(first.password);
  });
});
