// @module-tag compatibility
// What the previous release's manual has set up gets every guard, without a new setting.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  assertDenied,
  bareCashier,
  freePorts,
  newFolder,
  testFetch,
  waitFor,
} from "@quorumbook/test-support";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, it } from "vitest";

const password = "a-long-enough-secret";
const SETTINGS = { QUORUMBOOK_ADMIN: `chief:${password}`, QUORUMBOOK_RATE_LIMIT: "0" };
const GAME = { question: "Who wins?", outcomes: ["Home", "Away"] };
const BET = { gameId: 1, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };

async function send(url: string, token = "", body?: object, method = body ? "POST" : "GET", more = {}) {
  const headers = {
    ...(token && { authorization: `Bearer ${token}` }),
    ...(body && { "content-type": "application/json", "idempotency-key": crypto.randomUUID() }),
    ...more,
  };
  const answer = await testFetch(url, {
    method,
    headers,
    ...(body && { body: JSON.stringify(body) }),
    mayLag: true,
  });
  const cookie = answer.headers.getSetCookie()[0]?.split(";")[0];
  return { status: answer.status, cookie, body: JSON.parse((await answer.text()) || "{}") };
}

const must = (...request: Parameters<typeof send>) =>
  waitFor(`${request[0]} succeeds`, async () => {
    const answer = await send(...request);
    if (answer.status >= 300) throw new Error(JSON.stringify(answer.body));
    return answer;
  });

/** The auth server gets no address of the book, and the node only that of the public keys. */
async function separatePrograms() {
  const site = await newSystem({ settings: SETTINGS });
  const [authPort, httpPort, raftPort] = (await freePorts(3)).map(String);
  const [auth, node] = [`http://127.0.0.1:${authPort}`, `http://127.0.0.1:${httpPort}`];
  const startAuth = (folder: string) =>
    site.launch(["auth-server"], {
      QUORUMBOOK_AUTH_PORT: authPort,
      QUORUMBOOK_AUTH_DATA: join(site.folder, folder),
    });
  const startNode = (keysAt = auth) =>
    site.launch(["game-node"], {
      ...bareCashier({ linkAccounts: true }),
      QUORUMBOOK_NODE_ID: "a",
      QUORUMBOOK_HTTP_PORT: httpPort,
      QUORUMBOOK_PEERS: `a=127.0.0.1:${raftPort}`,
      QUORUMBOOK_NODE_DATA: join(site.folder, "a"),
      QUORUMBOOK_CLUSTER_ID: "book",
      QUORUMBOOK_CLUSTER_SECRET: "the secret of the separate programs",
      QUORUMBOOK_JWKS_URL: `${keysAt}/api/auth/.well-known/jwks.json`,
    });
  const signIn = async (username: string, how = "login") =>
    (await must(`${auth}/api/auth/${how}`, "", { username, password })).body;
  return { site, auth, node, startAuth, startNode, signIn };
}

it("separate programs refuse a disabled customer, and an excluded person's second account", async () => {
  const { auth, node, startAuth, startNode, signIn } = await separatePrograms();
  startAuth("auth");
  startNode();
  const { accessToken: chief } = await signIn("chief");
  await must(`${node}/api/games`, chief, GAME);
  const customer = async (name: string) => {
    const { user, accessToken } = await signIn(name, "register");
    await must(`${node}/api/admin/payments`, chief, {
      userId: user.id,
      kind: "deposit",
      amount: 90_000,
      reference: name,
    });
    await must(`${node}/api/bets`, accessToken, BET);
    return { id: user.id, token: accessToken };
  };
  const [ann, twin, bob] = [await customer("ann"), await customer("twin"), await customer("bob")];

  const until = new Date(Date.now() + 86_400_000).toISOString();
  await must(`${node}/api/admin/users/${ann.id}/break`, chief, { until, reason: "Asked for it" });
  for (const { id } of [ann, twin])
    await must(`${auth}/api/auth/users/${id}/reference`, chief, { reference: "passport C01X00T47" }, "PUT");
  expect((await send(`${node}/api/bets`, twin.token, BET)).body.code).toBe("excluded");
  // The reference stays while the exclusion runs, which only the book knows.
  const removal = await send(`${auth}/api/auth/users/${ann.id}/reference`, chief, { reference: null }, "PUT");
  assertDenied(removal.status, 403);

  await must(`${auth}/api/auth/users/${bob.id}`, chief, { disabled: true }, "PATCH");
  await expect.poll(async () => (await send(`${node}/api/bets`, bob.token, BET)).status).toBe(401);
});

it("an empty user database takes no sign-up until the book has answered, while logins need no node", async () => {
  const { auth, node, startAuth, startNode, signIn } = await separatePrograms();
  const register = () => send(`${auth}/api/auth/register`, "", { username: "ann", password });
  const first = startAuth("auth");
  await signIn("chief");
  await must(`${auth}/readyz`);
  expect((await register()).status).toBe(503);
  const game = startNode();
  await must(`${node}/api/balance`, (await signIn("ann", "register")).accessToken);
  await Promise.all([first.stop("SIGTERM"), game.stop("SIGTERM")]);

  const again = startAuth("auth");
  await signIn("ann");
  await signIn("bob", "register");
  await again.stop("SIGTERM");

  const lost = startAuth("elsewhere");
  await signIn("chief");
  assertDenied((await register()).status, 503);
  startNode();
  await lost.says(/newer than the book/);
});

it("a node that is given a gateway for the public keys does not run, and names what it needs", async () => {
  const { site, startNode } = await separatePrograms();
  await site.start([], { QUORUMBOOK_NODES: "1" });
  const program = startNode(site.origin);
  await program.says(/QUORUMBOOK_AUTH_URLS: must name the auth server itself/);
  expect(await program.ended).toBe(78);
});

it.each([
  { made: "as init made it", rule: undefined, strangers: 401 },
  { made: "that was made public on purpose", rule: false, strangers: 200 },
])(
  `a club of ${PREVIOUS_RELEASE} $made keeps its sessions and invitations, also on the way back`,
  { timeout: 300_000 },
  async ({ rule, strangers }) => {
    const club = await newSystem({ settings: { ...SETTINGS, QUORUMBOOK_NODES: "1" } });
    const present = club.quorumbook;
    const released = [process.execPath, join(unpackRelease(PREVIOUS_RELEASE, newFolder()), "main.js")];
    const api = `${club.origin}/api`;
    club.quorumbook = released;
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
    expect(readFileSync(join(club.folder, "quorumbook.env"), "utf8")).toContain("invited");
    await club.start();
    const { accessToken: chief } = (await must(`${api}/auth/login`, "", { username: "chief", password }))
      .body;
    const { code: invitation, id } = (await must(`${api}/auth/invitations`, chief, { uses: 5 })).body;
    const enter = (username: string) => must(`${api}/auth/register`, "", { username, password, invitation });
    const joined = await enter("ann");
    let ann = joined;
    await must(`${api}/games`, chief, GAME);
    if (rule !== undefined)
      await must(`${api}/admin/rules`, chief, { membersOnly: rule, reason: "Open" }, "PUT");
    expect((await send(`${api}/games/1`)).status).toBe(strangers);

    const restartAs = async (program: readonly string[]) => {
      await club.stop();
      club.quorumbook = program;
      await club.start();
      await must(`${api}/games/1`, ann.body.accessToken);
      ann = await must(`${api}/auth/refresh`, "", undefined, "POST", { cookie: ann.cookie });
      await must(`${api}/bets`, ann.body.accessToken, BET);
    };
    await restartAs(present);
    expect((await send(`${api}/games/1`)).status).toBe(strangers);
    const bob = await enter("bob");
    for (const { body } of [joined, bob])
      expect((await must(`${api}/auth/invitations?usedBy=${body.user.id}`, chief)).body.items).toMatchObject([
        { id },
      ]);

    await restartAs(released);
    await must(`${api}/auth/audit`, chief);
    await enter("cyd");
  },
);
