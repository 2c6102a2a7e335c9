// @module-tag acceptance
// Calls every read route of both servers as a stranger and in each role, and compares what comes back with the two tables
// of the threat model. The routes come from the servers' declarations, so a new one is called too.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROUTE_LIST as ACCOUNT_ROUTES } from "@quorumbook/auth-server";
import { ROUTE_LIST as BOOK_ROUTES, type ClientMessage, ROLES } from "@quorumbook/node-server";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, bareCashier, testFetch, waitFor } from "@quorumbook/test-support";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { beforeAll, expect, it } from "vitest";
import { SocketClient } from "../../packages/node-server/test/integration/support/socket-client.ts";

const PASSWORD = "a-long-enough-secret";
const QUESTION = "Will Annabel Smith pass her driving test?";
const [USERNAME, IBAN, HOUSE_IBAN] = ["annabel.smith1984", "DE89370400440532013000", "NL91ABNA0417164300"];
const [BANKROLL, STAKE, LOST] = [987_654_321, 1_234, 777];
const SETTINGS = { QUORUMBOOK_NODES: "1", QUORUMBOOK_ADMIN: `chief:${PASSWORD}`, QUORUMBOOK_RATE_LIMIT: "0" };
const MODEL = readFileSync(join(projectRoot, "docs/security/threat-model.md"), "utf8");
const READS = [...BOOK_ROUTES, ...ACCOUNT_ROUTES]
  .flatMap(Object.keys)
  .filter((name) => name.startsWith("GET "));

/** What a route needs besides the id 1, or Annabel's. */
const QUERIES: Record<string, string> = {
  "GET /api/auth/names": "ids=ANN",
  "GET /api/admin/search": "q=1",
  "GET /api/games/:id/odds": "stake=100",
  "GET /api/ratings": "sport=football",
  "GET /api/checkpoint/consistency": "from=1&to=1",
  "GET /api/auth/users/:id/destination-at": "at=2020-01-01T00:00:00Z",
};
/** These books have nothing to show there. Any other route must answer somebody, or the comparison would mean nothing. */
const EMPTY = [
  "GET /api/cluster/archive/:id",
  "GET /api/cluster/backup/accounts",
  "GET /api/cluster/backup/keys",
  "GET /api/games/:id/draw",
  "GET /api/admin/reviews/:id",
  "GET /api/multiples/:id",
  "GET /api/multiples/:id/receipt",
  "GET /api/multiples/:id/cash-out",
  "GET /api/admin/multiples/:id",
  "GET /api/admin/multiples/:id/receipt",
  "GET /api/admin/months/:month/journal",
  "GET /api/admin/months/:month/bets",
  "GET /api/site/users",
  "GET /api/site/leaderboard",
  "GET /api/auth/oidc/callback",
  "GET /api/auth/site/logo",
];

/** What each message of a client asks for. The compiler wants a line for a new one. */
const MESSAGES: Record<ClientMessage["type"], object> = {
  authenticate: { token: "wrong" },
  subscribe: { games: "all", from: 0 },
  show: { games: [1, 2, 3], inFull: [1] },
  watch: { bets: {}, cluster: true },
  placeBet: { requestId: "a-request-of-a-visitor", gameId: 99, outcome: "opt1", stake: 100, odds: 1.01 },
  unsubscribe: {},
  ping: {},
};

type Book = Awaited<ReturnType<typeof fill>>;
const books = {} as Record<"a club" | "a room" | "an operator's book", Book>;

beforeAll(async () => {
  const open = (settings: object) => newSystem({ settings: { ...SETTINGS, ...settings }, isShared: true });
  const club = await open({});
  await club.command([
    "init",
    "--kind",
    "club",
    "--game",
    "money",
    "--name",
    "Kickers",
    "--feeds",
    "none",
    "--yes",
  ]);
  await club.start();
  books["a club"] = await fill(club);
  const room = await open({});
  await room.start(["--room", "--host", "127.0.0.1"]);
  books["a room"] = await fill(room);
  const operator = await open({ ...bareCashier({ risk: undefined }), QUORUMBOOK_BANKROLL: String(BANKROLL) });
  await operator.start();
  books["an operator's book"] = await fill(operator, true);
}, 300_000);

/** Annabel has a display name and a bank account, has lost one bet, and has another open. */
async function fill(system: System, hasCashier = false) {
  const call = (token: string, method: string, path: string, body?: object) =>
    waitFor(`${path} answers`, async () => {
      const headers = {
        ...(token && { authorization: `Bearer ${token}` }),
        ...(body && { "content-type": "application/json", "idempotency-key": crypto.randomUUID() }),
      };
      const request = { method, headers, redirect: "manual", body: JSON.stringify(body) } as const;
      const answer = await testFetch(system.origin + path, request);
      return answer.status !== 503 && { status: answer.status, text: await answer.text() };
    });
  const must = async (...request: Parameters<typeof call>) => {
    const { status, text } = await call(...request);
    expect(status, `${request[2]}: ${text}`).toBeLessThan(300);
    return text && JSON.parse(text);
  };
  const logIn = async (username: string): Promise<string> =>
    (await must("", "POST", "/api/auth/login", { username, password: PASSWORD })).accessToken;
  const admin = await logIn("chief");
  const { code: invitation } = await must(admin, "POST", "/api/auth/invitations", { uses: 20 });
  const join = (username: string, more = {}) =>
    must("", "POST", "/api/auth/register", { username, password: PASSWORD, invitation, ...more });
  const tokens: Record<string, string> = { admin };
  for (const role of ROLES.filter((one) => one !== "admin")) {
    const { user, accessToken } = await join(`the.${role}`);
    if (role !== "bettor") await must(admin, "PATCH", `/api/auth/users/${user.id}`, { role });
    tokens[role] = role === "bettor" ? accessToken : await logIn(`the.${role}`);
  }
  const pages = [{ slug: "terms", title: "Terms", text: "Be fair." }];
  await must(admin, "PUT", "/api/auth/site", { showNames: true, payText: HOUSE_IBAN, pages });
  const { user, accessToken: ann } = await join(USERNAME, { shownName: "Lucky Fox" });
  await must(ann, "PUT", "/api/auth/destination", { text: IBAN, currentPassword: PASSWORD });
  const deposit = { userId: user.id, kind: "deposit", amount: 54_321, reference: "till 1" };
  if (hasCashier) await must(admin, "POST", "/api/admin/payments", deposit);
  for (const [gameId, stake] of [STAKE, LOST].entries()) {
    await must(admin, "POST", "/api/games", { question: QUESTION, outcomes: ["Yes", "No"] });
    await must(ann, "POST", "/api/bets", {
      gameId: gameId + 1,
      outcome: "opt2",
      stake,
      odds: 1.01,
      accept: "any",
    });
  }
  await must(admin, "POST", "/api/games/2/close", {});
  await must(admin, "POST", "/api/games/2/settle", { winner: "opt1" });
  const startsAt = new Date(Date.now() + 86_400_000).toISOString();
  const match = {
    ref: "derby",
    sport: "football",
    competition: "Cup",
    participants: ["North", "South"],
    startsAt,
  };
  await must(admin, "POST", "/api/fixtures", {
    fixtures: [{ ...match, markets: [{ type: "1x2", pricing: { odds: [2, 3, 4] } }] }],
  });
  await waitFor("the customers' figures are counted", async () => {
    return (await must(admin, "GET", "/api/admin/customers")).progress === 1;
  });
  const { balance } = await must(ann, "GET", "/api/balance");

  async function readAll(token: string) {
    const answers = new Map<string, Awaited<ReturnType<typeof call>>>();
    for (const name of READS) {
      const path = `${name.slice(4)}${name in QUERIES ? `?${QUERIES[name]}` : ""}`
        .replace(/(?<=(?:users|members|winners)\/):id|ANN/, user.id)
        .replace(":month", new Date().toISOString().slice(0, 7))
        .replace(":slug", "terms")
        .replace(":key", "an-unknown-key")
        .replace(":id", "1");
      answers.set(name, await call(token, "GET", path));
    }
    return answers;
  }

  async function listen(token: string) {
    const heard = new Map<string, SocketClient["heard"]>();
    for (const [type, fields] of Object.entries(MESSAGES)) {
      const socket = await SocketClient.connect(system.port);
      if (token) await socket.ask({ type: "authenticate", token }, "authenticated");
      socket.send({ type, ...fields });
      await socket.settled();
      socket.terminate();
      heard.set(type, socket.heard);
    }
    return heard;
  }
  return { call, readAll, listen, tokens, ann, annId: user.id as string, balance: balance as number };
}

/** The cells of the table that begins with this heading, by row and column. */
function tableOf(corner: string): [string, Record<string, string>][] {
  const lines = MODEL.slice(MODEL.indexOf(`| ${corner} |`))
    .split("\n\n")[0]!
    .split("\n");
  const [head, , ...rows] = lines.map((line) => line.slice(2, -2).split(" | "));
  return rows.map(([name, ...cells]) => [
    name!,
    Object.fromEntries(cells.map((cell, at) => [head![at + 1]!.replaceAll("`", ""), cell])),
  ]);
}

it.each(["a club", "a room", "an operator's book"] as const)(
  "a stranger gets from %s what the threat model lists",
  async (kind) => {
    const { call, readAll, listen } = books[kind];
    const [answers, heard] = [await readAll(""), await listen("")];
    const ofAnybody = ["welcome", "pong", "error", "betRejected", "unsubscribed", "clusterChanged"];
    const got = [
      ...[...answers].flatMap(([name, { status }]) => (status === 401 ? [] : name.slice(4))),
      ...[...heard].flatMap(([type, all]) => (all.every((one) => ofAnybody.includes(one.type)) ? [] : type)),
    ];
    const listed = tableOf("a stranger gets").flatMap(([row, cells]) =>
      cells[kind] === "yes" ? [...row.matchAll(/`(.+?)`/g)].map(([, name]) => name!) : [],
    );
    // Without single sign-on, its route does not exist.
    expect(got.filter((name) => !name.includes("/oidc/")).toSorted()).toEqual(listed.toSorted());
    const previews = await Promise.all(["/games/1", "/matches/1"].map((path) => call("", "GET", path)));
    const all = JSON.stringify([[...answers], [...heard], previews]);
    const isPublic = kind === "an operator's book";
    if (isPublic) expect(JSON.stringify(previews)).toMatch(/Annabel Smith.*North/s);
    for (const secret of [USERNAME, "Lucky Fox", IBAN, ...(isPublic ? [] : [QUESTION, "North", HOUSE_IBAN])])
      assertNo("wrongly granted access", () => expect(all).not.toContain(secret));
  },
);

it("each role gets what the threat model promises, and no more", async () => {
  const { annId, balance, tokens, readAll, listen } = books["an operator's book"];
  const has = (text: string, number: number) => new RegExp(`[:,[]-?${number}[,}\\]]`).test(text);
  const signs: Record<string, (text: string) => boolean> = {
    "the username behind another's display name": (text) => text.includes(USERNAME),
    "another's balance": (text) => text.includes(annId) && has(text, balance),
    "who has placed a bet": (text) => text.includes(annId) && text.includes(`"stake":${STAKE}`),
    "another's bank account": (text) => text.includes(IBAN),
    "what the house has won from one customer": (text) => text.includes(annId) && has(text, LOST),
    // Bets move the bankroll a little.
    "the house's money": (text) => /[:,]98[67]\d{6}[,}]/.test(text),
  };
  const promised = tableOf("in a book with a cashier, this role gets");
  expect(promised.map(([row]) => row)).toEqual(Object.keys(signs));
  for (const role of ROLES) {
    const texts = [
      ...[...(await readAll(tokens[role]!))].map(([name, { text }]) => [name, text] as const),
      ...[...(await listen(tokens[role]!))].map(([type, all]) => [type, JSON.stringify(all)] as const),
    ];
    for (const [row, cells] of promised) {
      // A backup is the whole book, which the table's text says.
      const where = texts.flatMap(([name, text]) =>
        signs[row]!(text) && !name.includes("/backup") ? name : [],
      );
      expect.soft(where.length > 0 ? "yes" : "no", `${role}, ${row}: ${where.join()}`).toBe(cells[role]);
    }
  }
});

it.each(["a club", "a room"] as const)(
  "a member of %s gets display names, and no username behind one",
  async (kind) => {
    const { tokens, ann, readAll, listen } = books[kind];
    const all = JSON.stringify([
      [...(await readAll(tokens["bettor"]!))],
      [...(await listen(tokens["bettor"]!))],
    ]);
    for (const shown of ["Lucky Fox", QUESTION, HOUSE_IBAN]) expect(all).toContain(shown);
    for (const secret of [USERNAME, IBAN])
      assertNo("wrongly granted access", () => expect(all).not.toContain(secret));
    expect((await readAll(ann)).get("GET /api/auth/names")?.text).toContain(USERNAME);
  },
);

it("a cashier cannot learn the house's results from their order either", async () => {
  const { call, tokens } = books["an operator's book"];
  const statusOf = async (role: string) =>
    (await call(tokens[role]!, "GET", "/api/admin/customers?sort=result")).status;
  expect([await statusOf("cashier"), await statusOf("support")]).toEqual([403, 200]);
});

it("every read route has answered somebody, unless these books have nothing to show there", async () => {
  const answered = new Set<string>();
  for (const { readAll, tokens, ann } of Object.values(books))
    for (const token of [tokens["admin"]!, ann])
      for (const [name, { status }] of await readAll(token)) if (status === 200) answered.add(name);
  expect(READS.filter((name) => !answered.has(name))).toEqual(EMPTY);
});
