// @module-tag feature
// The steps between a request and its handler, one at a time. These examples need no node.
import { generateKeyPairSync } from "node:crypto";
import { describe, expect, it, vi } from "vitest";
import { deskWith, KICK_OFF, match, RESULT } from "../../../betting-core/test/contract/desk.ts";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import type { GuardedAction } from "../../src/contract/route.ts";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";
import { requireSecondPerson } from "../../src/features/approvals/require-second-person.ts";
import {
  authorize,
  identify,
  originOf,
  recordExport,
  refuseStranger,
  routeOf,
} from "../../src/http/authorize.ts";
import type { RouteRequest } from "../../src/http/route-request.ts";
import { unauthenticated } from "../../src/security/identity.ts";
import { ROLES } from "../../src/security/roles.ts";
import { SecondPerson } from "../../src/security/second-person.ts";
import type { Services } from "../../src/services/all-services.ts";

const { privateKey } = generateKeyPairSync("ed25519");
const ANN = { userId: "ann", role: "admin", issuedAt: 7 };
const headers = { authorization: "Bearer abc", "user-agent": "curl" };
const FUNDS = { amount: 100, reason: "A test" };

function requestOf(config: object, more: object = {}, route = "POST /api/admin/bankroll"): RouteRequest {
  const [method, url] = route.split(" ");
  const request = {
    method,
    url,
    headers,
    params: { id: "cy" },
    query: {},
    ...(url === "/api/admin/bankroll" && { body: FUNDS }),
    socket: {},
    identity: ANN,
    idempotencyKey: null,
  };
  return { ...request, routeOptions: { url, config }, ...more } as unknown as RouteRequest;
}

function start(actions: GuardedAction[] = [], more: object = {}) {
  const guards = { now: { secondPerson: actions, staffPasskeys: false, saleGainMax: null } };
  const [events, clock] = [[] as object[], { now: 0 }];
  const barrier = vi.fn(async () => undefined);
  const submit = vi.fn(async () => ({ outcome: { status: "accepted", id: 3, askedIndex: 8 } }));
  const { book } = deskWith(match([RESULT]));
  const services = {
    machine: { book },
    secondPerson: new SecondPerson(
      guards,
      () => privateKey,
      "a cluster",
      () => clock.now,
    ),
    gateway: { barrier, submit, requireVersion: () => undefined },
    log: { now: () => KICK_OFF, status: () => ({ ready: true }) },
    archiveAccess: { read: (query: () => unknown) => query(), prepareForPreview: () => undefined },
    accessLog: { record: (event: object) => events.push(event) },
    addressOf: () => "192.0.2.1",
    users: { isRevoked: () => false },
    protections: { all: () => [], routes: GUARDED_LIST },
    ...more,
  } as unknown as Services;
  return {
    services,
    events,
    clock,
    barrier,
    send: (request: RouteRequest) => refusalOf(() => requireSecondPerson(request, services)),
  };
}

async function refusalOf(step: () => unknown) {
  try {
    await step();
    return undefined;
  } catch (error) {
    if (error instanceof ProblemError) return error.refusal;
    throw error;
  }
}

describe("access", () => {
  const refusal = (services: Services, who: object, guard: object, request = requestOf({})) =>
    refusalOf(() =>
      authorize(
        services,
        { ...ANN, ...who } as never,
        {
          route: routeOf(request),
          guard: { scopes: [], ...guard } as never,
          secondPerson: request.routeOptions.config.secondPerson,
        },
        () => originOf(request, services),
      ),
    );
  const TRADING = { access: "admin", staff: ["cashier", "trader"] };

  it.each<[string, object, string]>([
    ["GET", { access: "user" }, ROLES.join(" ")],
    ["POST", { access: "user" }, "bettor operator admin"],
    ["GET", { access: "operator" }, "operator admin"],
    ["GET", TRADING, "cashier trader admin"],
    ["POST", { ...TRADING, staffRule: "reviewGains" }, "cashier trader admin"],
    ["POST", { ...TRADING, staffRule: "risk" }, "admin"],
  ])("%s on %j is for: %s", async (method, guard, roles) => {
    const { services, events } = start(["void"], {
      machine: { book: { rules: () => ({ reviewGains: {} }) } },
    });
    const allowed = [];
    for (const role of ROLES)
      if (!(await refusal(services, { role }, guard, requestOf({}, { method })))) allowed.push(role);
    expect([allowed.join(" "), events.length]).toEqual([roles, ROLES.length - allowed.length]);
  });

  it.each([
    ["read", "read", undefined],
    ["feed", "prices", undefined],
    ["feed", "read", "forbidden"],
    ["read", "prices", "forbidden"],
  ])("a key for %s on a route for %s is refused as %s", async (scope, allowed, code) => {
    expect((await refusal(start().services, { scope }, { access: "user", scopes: [allowed] }))?.code).toBe(
      code,
    );
  });

  it("only customers bet where actions need two admins", async () => {
    const bet = (role: string) =>
      refusal(start(["void"]).services, { role }, { access: "user" }, requestOf({ secondPerson: "noStaff" }));
    expect([await bet("bettor"), (await bet("admin"))?.code]).toEqual([undefined, "forbidden"]);
  });

  it("a caller's export is recorded, and no other answer", () => {
    const { services, events } = start();
    const config = { exported: "backup" };
    for (const request of [requestOf({}), requestOf(config, { identity: null }), requestOf(config)])
      recordExport(request, services);
    expect(events).toMatchObject([
      { action: "backup", userId: "ann", route: "POST /api/admin/bankroll", userAgent: "curl", token: "abc" },
    ]);
  });

  it("a request without a token is refused before any check of a signature", async () => {
    expect(
      await refusalOf(() =>
        identify(requestOf({}, { headers: {} }), start([], { tokens: { verify: () => ANN } }).services),
      ),
    ).toMatchObject({ code: "unauthenticated" });
  });

  it.each<[boolean, object | undefined, string | undefined]>([
    [true, { access: "anyone" }, "unauthenticated"],
    [true, { access: "anyone", openToStrangers: "The login needs it." }, undefined],
    [true, undefined, undefined],
    [false, { access: "anyone" }, undefined],
  ])("if private is %s, a false token on %j is refused as %s", async (isPrivate, guard, code) => {
    const tokens = { verify: () => Promise.reject(unauthenticated()) };
    const { services } = start([], { tokens, isPrivate: () => isPrivate });
    expect((await refusalOf(() => refuseStranger(requestOf({ guard }), services)))?.code).toBe(code);
  });
});

describe("a second admin", () => {
  const [GUARDED, RISKY] = [{ secondPerson: "bankroll" }, { secondPerson: "ifRisky" }];
  const CASHIER = { identity: { ...ANN, role: "cashier" } };
  const WRITE_OFF = "POST /api/admin/users/:id/write-off";

  it.each<[GuardedAction[], string | null | undefined, object, boolean]>([
    [["bankroll"], "bankroll", {}, true],
    [["void"], "bankroll", {}, false],
    [["bankroll"], "bankroll", { query: { dryRun: "true" } }, false],
    [["bankroll"], "bankroll", { identity: { ...ANN, scope: "cashier" } }, false],
    [["void"], "payments", CASHIER, true],
    [[], "payments", CASHIER, false],
    [["void"], null, CASHIER, false],
    [["void"], undefined, CASHIER, false],
  ])("under %j, for a route of %s with %j, is needed: %s", async (actions, secondPerson, more, isNeeded) => {
    const refusal = await start(actions).send(requestOf({ secondPerson }, more));
    expect(refusal?.code).toBe(isNeeded ? "second_person_required" : undefined);
  });

  it("reads the risks that the setting guards, judged by a node that has caught up", async () => {
    const change = async (...actions: GuardedAction[]) => {
      const { send, barrier } = start(actions);
      const refusal = await send(
        requestOf(RISKY, { body: { confirmResults: true } }, "PUT /api/admin/rules"),
      );
      return [refusal?.detail.split(" Nothing")[0], barrier.mock.calls.length];
    };
    expect([await change(), await change("void"), await change("settle")]).toEqual([
      [undefined, 0],
      [undefined, 1],
      ["Who confirms results changes.", 2],
    ]);
  });

  it.each([
    [{ ready: true }, 0],
    [{ ready: false }, 1],
    [{ ready: false, halt: {} }, 0],
  ])("is asked for by a node that is %j after %i waits for the log", async (status, waits) => {
    const { send, barrier } = start(["bankroll"], { log: { now: () => KICK_OFF, status: () => status } });
    expect(await send(requestOf(GUARDED))).toMatchObject({
      detail: expect.stringContaining("waits in the inbox"),
      facts: { inboxId: 3 },
    });
    // The filing itself always waits once, so that it holds all that it should.
    expect(barrier).toHaveBeenCalledTimes(waits + 1);
  });

  async function ask(more: object = {}, services: object = {}) {
    const started = start(["bankroll"], services);
    const asked = await started.send(requestOf(GUARDED, { body: {}, ...more }, WRITE_OFF));
    const approval = String(asked?.facts?.["approval"]);
    const sentBy = (who: object = {}) =>
      requestOf(
        GUARDED,
        { identity: { ...ANN, userId: "bob", ...who }, headers: { ...headers, "book-approval": approval } },
        WRITE_OFF,
      );
    return { ...started, asked, sentBy };
  }

  it("runs the request in its author's name, under its key, and with the effect that it had", async () => {
    const { send, sentBy, events, barrier } = await ask({ idempotencyKey: "anns-key" });
    const request = sentBy();
    expect(await send(request)).toBeUndefined();
    expect(request).toMatchObject({
      identity: { userId: "ann" },
      idempotencyKey: "anns-key",
      body: { debtMax: 0 },
      approved: { entry: { id: 3 } },
    });
    expect(events).toMatchObject([{ action: "approved", userId: "bob", route: WRITE_OFF }]);
    expect(barrier).toHaveBeenCalledOnce();
  });

  it("runs a request without an effect as it was sent", async () => {
    const { send } = start(["bankroll"]);
    const approval = (await send(requestOf(GUARDED)))?.facts?.["approval"];
    const request = requestOf(GUARDED, {
      identity: { ...ANN, userId: "bob" },
      headers: { ...headers, "book-approval": approval },
    });
    expect([await send(request), request.body]).toEqual([undefined, FUNDS]);
  });

  it("is neither the author nor other staff, and has 15 minutes", async () => {
    const { send, sentBy, clock } = await ask();
    expect((await send(sentBy({ userId: "ann" })))?.detail).toContain("yourself");
    expect((await send(sentBy({ role: "cashier" })))?.detail).toContain("cashier cannot approve");
    clock.now = 15 * 60_000;
    expect((await send(sentBy()))?.detail).toContain("expired");
  });

  it("cannot approve once the author's logins have ended", async () => {
    const { send, sentBy } = await ask(
      {},
      { users: { isRevoked: ({ issuedAt }: typeof ANN) => issuedAt === 7 } },
    );
    expect((await send(sentBy()))?.detail).toContain("ended with the logins of its author");
  });

  it("approves a feed's request by the header alone, while its key lasts", async () => {
    const isValidNow = vi.fn(() => true);
    const identity = { ...ANN, scope: "feed", programKey: { id: 7, name: "Bot" } };
    const { send, sentBy, asked, events } = await ask({ identity }, { programKeys: { isValidNow } });
    expect(asked?.detail).toContain("Another admin must");
    await send(sentBy());
    expect(events).toMatchObject([{ route: `${WRITE_OFF} (key 7)` }]);
    isValidNow.mockReturnValue(false);
    expect((await send(sentBy()))?.detail).toContain("ended with the key 7");
  });
});

describe("an approval's effect", () => {
  async function effectOf(route: string, body: object, id: unknown = 1) {
    const { services } = start();
    return await GUARDED_LIST.get(route)!.effect!({ params: { id }, body }, services, {
      actor: "ann",
    } as never);
  }

  it.each([
    ["POST /api/admin/users/:id/write-off", "cy"],
    ["POST /api/admin/payments/:id/fail", 1],
    ["POST /api/games/:id/void-bets", 1],
  ] as const)("binds %s", async (route, id) => {
    const body = { from: "2026-01-01T00:00:00Z", until: "2026-01-02T00:00:00Z" };
    expect(await effectOf(route, body, id)).toHaveProperty("fields");
  });

  it("adds nothing to a deduction that the request names", async () => {
    expect(
      await effectOf("POST /api/games/:id/withdraw", { outcome: "opt1", deduction: 10 }),
    ).toBeUndefined();
  });

  it("binds a list of results if even one lacks its preview", async () => {
    const result = { fixtureId: 1, facts: { state: "final", score: [1, 0] } };
    const previewed = { ...result, ...(await effectOf("POST /api/fixtures/:id/facts", result))?.fields };
    expect(await effectOf("POST /api/facts", { results: [previewed] })).toBeUndefined();
    expect(await effectOf("POST /api/facts", { results: [previewed, result] })).toHaveProperty(
      "previewHashes",
    );
  });
});
