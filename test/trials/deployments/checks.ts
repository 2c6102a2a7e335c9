// The checks that every deployment must pass.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:tls";
import { CommandError, until } from "@quorumbook/system/command";
import { testFetch } from "@quorumbook/test-support";

export const ADMIN = "chief:a quiet harbour at dawn";
export const CLUSTER_SECRET = "a secret of more than thirty-two characters";
const TIMEOUT_MS = 90_000;

/** Repeats a check until it passes. */
export async function eventually<Value>(what: string, check: () => Promise<Value>): Promise<Value> {
  let failure: unknown;
  const passed = await until(async () => {
    try {
      return { value: await check() };
    } catch (error) {
      failure = error;
      return undefined;
    }
  }, TIMEOUT_MS);
  if (passed === undefined) throw new CommandError(`${what}: ${String(failure)}`);
  return passed.value;
}

/** Repeats a request until it succeeds. */
export function succeed(url: string, init: RequestInit = {}): Promise<Response> {
  return eventually(url, async () => {
    const answer = await testFetch(url, { ...init, mayLag: url.includes("/api/ready") });
    if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
    return answer;
  });
}

function post(body: object, more: Record<string, string> = {}): RequestInit {
  const headers = { "content-type": "application/json", "idempotency-key": randomUUID(), ...more };
  return { method: "POST", headers, body: JSON.stringify(body) };
}

function credentialsOf(admin: string): object {
  const [username, password] = admin.split(":");
  return { username, password };
}

/** Loads the page, signs in, opens a game and bets on it. */
export async function expectToBet(entry: string, admin = ADMIN): Promise<void> {
  assert.match(await (await succeed(entry, { headers: { accept: "text/html" } })).text(), /Quorumbook/);
  const login = await succeed(`${entry}/api/auth/login`, post(credentialsOf(admin)));
  const { accessToken } = (await login.json()) as { accessToken: string };
  const token = { authorization: `Bearer ${accessToken}` };
  const game = { question: "Does it run?", category: "real", outcomes: ["Yes", "No"] };
  const { id } = (await (await succeed(`${entry}/api/games`, post(game, token))).json()) as { id: number };
  await succeed(
    `${entry}/api/bets`,
    post({ gameId: id, outcome: "opt1", stake: 100, odds: 1.5, accept: "any" }, token),
  );
}

/** Acts as a load balancer that ends TLS: a stranger uses up the logins of one address, and the admin still gets in. */
export async function expectClientsApart(entry: string, admin = ADMIN): Promise<void> {
  const logIn = (who: string, address: string) =>
    testFetch(
      `${entry}/api/auth/login`,
      post(credentialsOf(who), { "x-forwarded-for": address, "x-forwarded-proto": "https" }),
    );
  let tries = 0;
  await eventually("the stranger is limited", async () => {
    // One guess at a time would only be slowed down.
    const guesses = Array.from({ length: 16 }, () =>
      logIn(`nobody${tries++}:a wrong password`, "192.0.2.66"),
    );
    assert((await Promise.all(guesses)).some(({ status }) => status === 429));
  });
  // At the stranger's address, most of these would get no turn.
  const typos = Array.from({ length: 5 }, () => logIn(`nobody${tries++}:a wrong password`, "192.0.2.7"));
  assert((await Promise.all(typos)).every(({ status }) => status === 401));
  const answer = await logIn(admin, "192.0.2.7");
  assert.equal(answer.status, 200);
  assert.match(answer.headers.get("set-cookie") ?? "", /; Secure/);
}

/** The node's Raft port speaks TLS, with a certificate for the node's id. */
export function expectRaftTls(host: string, nodeId: string): Promise<void> {
  return eventually(`TLS of ${nodeId}`, async () => {
    const socket = connect({ host, port: 7000, rejectUnauthorized: false });
    await once(socket, "secureConnect");
    const { subjectaltname } = socket.getPeerCertificate();
    socket.destroy();
    assert.equal(subjectaltname, `DNS:${nodeId}`);
  });
}
