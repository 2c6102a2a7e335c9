import { waitFor } from "@quorumbook/test-support";
import { describe, expect, test } from "vitest";
import { type Departure, Session, userOf } from "../../src/api/session.ts";

const encode = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString("base64url");
const tokenOf = (sub: string, serial = 1, role = "bettor"): string =>
  `${encode({ alg: "EdDSA" })}.${encode({ sub, username: `Zoë-${sub}`, role, serial })}.signature`;

const answer = (token: string, status = 200): Response =>
  Response.json({ accessToken: token, expiresIn: 900 }, { status });
const refusal = (status: number): Response =>
  new Response(JSON.stringify({ code: "unauthenticated", status }), {
    status,
    headers: { "content-type": "application/problem+json" },
  });

function sessionOf(answers: (Response | Promise<Response> | Error)[], hint: string | null = null) {
  const paths: string[] = [];
  const hints = { userId: hint };
  const clock = { now: 0 };
  const renewals = { kept: null as string | null, sent: [] as (string | null)[] };
  let departures: readonly Departure[] = [];
  const session = new Session({
    departures: { load: () => departures, save: (saved) => void (departures = saved) },
    fetch: async (path, { headers }) => {
      renewals.sent.push(new Headers(headers).get("renewal-id"));
      paths.push(path);
      const next = answers.shift() ?? new Error("no more answers");
      if (next instanceof Error) throw next;
      return next;
    },
    exclusively: (work) => work(),
    hint: {
      get: () => hints.userId,
      set: (userId) => {
        hints.userId = userId;
      },
    },
    renewalId: { get: () => renewals.kept, set: (id) => void (renewals.kept = id) },
    now: () => clock.now,
    wait: async (milliseconds) => {
      clock.now += milliseconds;
    },
  });
  return { session, paths, hints, clock, renewals };
}

describe("a session", () => {
  test("is resumed by the refresh cookie, if an earlier load stored a hint", async () => {
    const { session } = sessionOf([answer(tokenOf("7"))], "7");
    await session.restore();
    expect(session.user.value).toEqual({ id: "7", username: "Zoë-7", role: "bettor" });
  });

  test("repeats a renewal under its id until the accounts answer, and gives the next one another", async () => {
    const { session, renewals } = sessionOf(
      [refusal(504), answer(tokenOf("7")), answer(tokenOf("7", 2))],
      "7",
    );
    await session.restore();
    await session.renew(tokenOf("7"));
    const [first, repeat, next] = renewals.sent;
    expect(first).toMatch(/^[\w-]{16,64}$/);
    expect([repeat === first, next === first, renewals.kept]).toEqual([true, false, null]);
  });

  test("of a guest makes no request", async () => {
    const { session, paths } = sessionOf([]);
    await session.restore();
    expect(session.state.value).toEqual({ type: "guest" });
    expect(paths).toEqual([]);
  });

  test("that has ended signs the user out and removes the hint", async () => {
    const { session, hints } = sessionOf([refusal(401)], "7");
    await session.restore();
    expect(session.state.value.type).toBe("guest");
    expect(hints.userId).toBeNull();
  });

  test("is resumed as soon as a restarting server answers", async () => {
    const { session } = sessionOf([refusal(503), new TypeError("refused"), answer(tokenOf("7"))], "7");
    await session.restore();
    expect(session.user.value?.id).toBe("7");
  });

  test("keeps its hint while the server is unreachable, so that the next load can resume it", async () => {
    const { session, hints } = sessionOf(
      Array.from({ length: 400 }, () => refusal(503)),
      "7",
    );
    await session.restore();
    expect(session.state.value.type).toBe("guest");
    expect(hints.userId).toBe("7");
  });

  test("is resumed when the accounts return after minutes", async () => {
    const { session } = sessionOf(
      [...Array.from({ length: 20 }, () => refusal(503)), answer(tokenOf("7"))],
      "7",
    );
    await session.restore();
    expect(session.state.value.type).toBe("guest");
    await waitFor(() => session.user.value?.id === "7");
  });

  test("waits only once for accounts that are down, as long as its token is good", async () => {
    const { promise: late, resolve } = Promise.withResolvers<Response>();
    const { session, clock } = sessionOf([answer(tokenOf("7")), refusal(503), late]);
    await session.login("zoe", "a fine long password");
    clock.now = 890_000;
    expect([await session.token(), await session.token()]).toEqual([tokenOf("7"), tokenOf("7")]);
    clock.now = 900_000;
    const renewed = session.token();
    resolve(answer(tokenOf("7", 2)));
    expect(await renewed).toBe(tokenOf("7", 2));
  });

  test("renews its token before it expires, once for all callers", async () => {
    const { session, paths, clock } = sessionOf([answer(tokenOf("7")), answer(tokenOf("7", 2))]);
    await session.login("zoe", "a fine long password");
    clock.now = 890_000;
    const tokens = await Promise.all([session.token(), session.token(), session.token()]);
    expect(new Set(tokens)).toEqual(new Set([tokenOf("7", 2)]));
    expect(paths).toEqual(["/api/auth/login", "/api/auth/refresh"]);
  });

  test("keeps the same user object when the token is renewed", async () => {
    const { session, clock } = sessionOf([answer(tokenOf("7")), answer(tokenOf("7", 2))]);
    await session.login("zoe", "a fine long password");
    const before = session.user.value;
    clock.now = 890_000;
    await session.token();
    expect(session.user.value).toBe(before);
  });

  test("does not renew for a refused token that has been replaced meanwhile", async () => {
    const { session, paths } = sessionOf([answer(tokenOf("7"))]);
    await session.login("zoe", "a fine long password");
    expect(await session.renew(tokenOf("7", 0))).toBe(true);
    expect(paths).toEqual(["/api/auth/login"]);
  });

  test("ends without a token if the shared cookie belongs to another user", async () => {
    const { session, hints, clock } = sessionOf([answer(tokenOf("7")), answer(tokenOf("8"))]);
    await session.login("zoe", "a fine long password");
    hints.userId = "8";
    clock.now = 890_000;
    expect(await session.token()).toBeNull();
    expect(session.state.value).toEqual({ type: "guest" });
    // The other tab stays signed in as that user.
    expect(hints.userId).toBe("8");
  });

  test("is not renewed by another user's cookie after a refusal, nor by another user's token", async () => {
    const refused = tokenOf("7");
    const { session } = sessionOf([answer(refused), answer(tokenOf("8")), answer(tokenOf("8", 2))]);
    await session.login("zoe", "a fine long password");
    expect(await session.renew(refused)).toBe(false);
    await session.login("bob", "another fine password");
    expect(await session.renew(refused)).toBe(false);
    expect(session.user.value?.id).toBe("8");
  });

  test("ends when another tab signs out or changes the user, and no sooner", async () => {
    for (const [heard, isOver] of [
      ["7", false],
      ["8", true],
      [null, true],
    ] as const) {
      const { session } = sessionOf([answer(tokenOf("7"))]);
      await session.login("zoe", "a fine long password");
      session.heardOf(heard);
      expect(session.user.value === null).toBe(isOver);
    }
  });

  test("follows a sign-in in another tab, and leaves that alone if it cannot", async () => {
    const { session, hints, paths } = sessionOf([refusal(401), answer(tokenOf("7"))]);
    await session.restore();
    hints.userId = "7";
    await waitFor("the tab has signed in", () => {
      expect(hints.userId).toBe("7");
      session.heardOf("7");
      return session.user.value?.id === "7";
    });
    expect(paths).toHaveLength(2);
  });

  test("stays ended if the user signs out during a renewal", async () => {
    const { promise: late, resolve } = Promise.withResolvers<Response>();
    const { session, hints, clock } = sessionOf([answer(tokenOf("7")), late, new Response()]);
    await session.login("zoe", "a fine long password");
    clock.now = 890_000;
    const token = session.token();
    await session.logout();
    resolve(answer(tokenOf("7", 2)));
    expect(await token).toBeNull();
    expect(await session.renew(tokenOf("7"))).toBe(false);
    expect(session.user.value).toBeNull();
    expect(hints.userId).toBeNull();
  });

  test("ends on this page even if the server is unreachable", async () => {
    const { session, hints } = sessionOf([answer(tokenOf("7")), new TypeError("cut")]);
    await session.login("zoe", "a fine long password");
    await session.logout();
    expect(session.user.value).toBeNull();
    expect(await session.token()).toBeNull();
    expect(hints.userId).toBeNull();
  });

  test("reports a sign-out everywhere that has failed, and repeats it without unlocking the page", async () => {
    const ended = new Response(null, { status: 204 });
    const { session, paths } = sessionOf([
      answer(tokenOf("7")),
      refusal(503),
      answer(tokenOf("7", 2)),
      ended,
    ]);
    await session.login("zoe", "a fine long password");
    await session.logout({ everywhere: true });
    expect([session.user.value, session.departure.value]).toEqual([null, { userId: "7", how: "everywhere" }]);
    expect(await session.repeatLogout()).toBe(true);
    expect(paths.slice(2)).toEqual(["/api/auth/refresh", "/api/auth/logout-all"]);
    expect([session.user.value, await session.token()]).toEqual([null, null]);
  });

  test("renews an expired token to sign out everywhere, but never signs out another user", async () => {
    const { session, paths } = sessionOf([answer(tokenOf("7")), refusal(401), answer(tokenOf("8"))]);
    await session.login("zoe", "a fine long password");
    await session.logout({ everywhere: true });
    expect(paths.slice(1)).toEqual(["/api/auth/logout-all", "/api/auth/refresh"]);
    expect(session.departure.value?.how).toBe("everywhere");
  });

  test("says that it has ended unasked, until the next sign-in", async () => {
    const { session } = sessionOf([refusal(401), answer(tokenOf("7"))], "7");
    await session.restore();
    expect(session.departure.value).toEqual({ userId: "7", how: "ended" });
    await session.login("zoe", "a fine long password");
    expect(session.departure.value).toBeUndefined();
  });

  test("begins at the second press of a registration whose response was lost", async () => {
    const { session } = sessionOf([new TypeError("cut"), refusal(409), answer(tokenOf("7"))]);
    expect(await session.register("zoe", "a fine long password")).toMatchObject({ code: "network_failed" });
    expect(await session.register("zoe", "a fine long password")).toBeNull();
    expect(session.user.value?.id).toBe("7");
  });

  test("does not begin after a refusal, and returns that refusal", async () => {
    const { session } = sessionOf([refusal(401)]);
    expect(await session.login("zoe", "wrong")).toMatchObject({ code: "unauthenticated" });
    expect(session.user.value).toBeNull();
  });
});

test("the user's name in a token is decoded as UTF-8", () => {
  expect(userOf(tokenOf("42", 1, "admin"))).toEqual({ id: "42", username: "Zoë-42", role: "admin" });
});
