// What only a first look at the product gets: a sign-in link, and a clock that may jump ahead.
import { QuorumbookClient } from "@quorumbook/client";
import { FIRST_CASHIER, NO_GUARDS, assertDenied, Program, testFetch } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { describe, expect, test } from "vitest";
import { VirtualDevice } from "../../packages/auth-server/test/virtual-device.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

async function startInTerminal(settings: Record<string, string> = {}) {
  const system = await newSystem({ settings: { QUORUMBOOK_NODES: "1", ...NO_GUARDS, ...settings } });
  const clock = system.falseClock();
  const command = `exec ${system.quorumbook.map((word) => `"${word}"`).join(" ")} start`;
  const terminal = new Program(["script", "-qefc", command, "/dev/null"], {
    cwd: system.folder,
    env: system.env,
  });
  await terminal.says("Ctrl-C");
  const password = await terminal.says(/password: (\S+)/);
  const [, key] = /#sign-in=(\w+)/.exec(terminal.output) ?? [];
  const admin = new QuorumbookClient({ url: system.origin });
  expect(await admin.login("admin", password)).toBeNull();
  const use = async (more: Record<string, string> = {}): Promise<number> => {
    const headers = { authorization: `Bearer ${key}`, ...more };
    return (await testFetch(`${system.origin}/api/demo/playground/sign-in`, { method: "POST", headers }))
      .status;
  };
  return { system, clock, password, key, admin, use };
}

async function setPayments(admin: QuorumbookClient, payments: "self" | "none" | "cashier"): Promise<void> {
  const body = { ...(payments === "cashier" && FIRST_CASHIER), payments, reason: "Another kind of book" };
  expect(await admin.write("PUT /api/admin/rules", { body })).toMatchObject({ type: "accepted" });
}

describe("the sign-in link", () => {
  test("works once, and only under the conditions of the kill button", async () => {
    const { use, admin, clock } = await startInTerminal();
    assertDenied(await use({ authorization: "Bearer another-key" }), 403);
    assertDenied(await use({ "x-forwarded-for": "127.0.0.1" }), 404);
    await setPayments(admin, "none");
    assertDenied(await use(), 404);
    await setPayments(admin, "self");
    clock.set(8 * MINUTE_MS);
    expect(new Set(await Promise.all([use(), use()]))).toEqual(new Set([200, 403]));
  });

  test("of a club works once while it has no money, and opens no other route", async () => {
    const club = { QUORUMBOOK_SITE_NAME: "Kickers", QUORUMBOOK_RULES: '{"payments":"none","table":true}' };
    const { use, admin } = await startInTerminal(club);
    for (const path of ["kill-leader", "nodes/node1/kill"])
      expect(await admin.http.post(`/api/demo/playground/${path}`)).toMatchObject({
        problem: { status: 404 },
      });
    assertDenied(await use({ "x-forwarded-for": "127.0.0.1" }), 404);
    assertDenied(await use({ origin: "https://tunnel.example" }), 404);
    expect([await use(), await use()]).toEqual([200, 403]);
    await setPayments(admin, "cashier");
    assertDenied(await use(), 404);
  });

  test("ends after ten minutes", async () => {
    const { use, clock } = await startInTerminal();
    clock.set(10 * MINUTE_MS);
    assertDenied(await use(), 403);
  });

  test("ends with a new password", async () => {
    const { use, admin, password } = await startInTerminal();
    const body = { currentPassword: password, newPassword: "a fine long password" };
    expect(await admin.http.request("PUT", "/api/auth/password", { body })).toMatchObject({ ok: true });
    assertDenied(await use(), 403);
  });

  test("ends with a second factor", async () => {
    const { use, password, system } = await startInTerminal();
    const url = `http://localhost:${system.port}`;
    const admin = new QuorumbookClient({ url });
    await admin.login("admin", password);
    const options = await admin.http.post<Parameters<VirtualDevice["create"]>[0]>(
      "/api/auth/passkeys/options",
      { body: { currentPassword: password } },
    );
    if (!options.ok) throw new Error(options.problem.detail);
    const body = { name: "Phone", passkey: new VirtualDevice(url).create(options.value) };
    expect(await admin.http.post("/api/auth/passkeys", { body })).toMatchObject({ ok: true });
    assertDenied(await use(), 403);
  });

  test("is printed neither for a book that was set up, nor into a pipe", async () => {
    expect((await startInTerminal({ QUORUMBOOK_SITE_NAME: "Kickers" })).key).toBeUndefined();
    const piped = await (await newSystem({ settings: { QUORUMBOOK_NODES: "1" } })).start();
    await piped.says("Ctrl-C");
    expect(piped.output).not.toContain("#sign-in");
  });
});

describe("after a virtual machine's sleep", () => {
  async function startBook(words: readonly string[], settings: Record<string, string> = {}) {
    const system = await newSystem({
      settings: {
        QUORUMBOOK_NODES: "1",
        QUORUMBOOK_ADMIN: "chief:a fine long password",
        ...NO_GUARDS,
        ...settings,
      },
    });
    const clock = system.falseClock();
    // Without `timedatectl`, nothing confirms the new time.
    await system.start(words, { PATH: system.folder });
    const admin = new QuorumbookClient({ url: system.origin });
    const sleepUntil = async (days: number): Promise<void> => {
      clock.set(days * DAY_MS);
      expect(await admin.login("chief", "a fine long password")).toBeNull();
    };
    await sleepUntil(0);
    await admin.write("POST /api/games", {
      body: { question: "Rain?", category: "real", outcomes: ["Yes", "No"] },
    });
    const body = { gameId: 1, outcome: "opt1", stake: 100, odds: 1.5, accept: "any" };
    const bet = () => admin.http.post("/api/bets", { body, key: crypto.randomUUID(), retries: 0 });
    const expectGuard = async (): Promise<void> => {
      await system.program.says("Bets are refused until a time is confirmed");
      expect(await bet()).toMatchObject({ problem: { code: "overloaded", facts: { clockJumped: true } } });
    };
    return { admin, sleepUntil, bet, expectGuard };
  }

  test("a plain book takes bets again, but not once it has had a cashier", async () => {
    const { admin, sleepUntil, bet, expectGuard } = await startBook([]);
    await sleepUntil(7);
    await expect.poll(bet).toMatchObject({ ok: true });
    await setPayments(admin, "cashier");
    await sleepUntil(8);
    await expectGuard();
  });

  test("a room takes bets again", async () => {
    const { sleepUntil, bet } = await startBook(["--room", "--host", "127.0.0.1"]);
    await sleepUntil(1);
    await expect.poll(bet).toMatchObject({ ok: true });
  });

  test("a book that was set up keeps its guard", async () => {
    const { sleepUntil, expectGuard } = await startBook([], {
      QUORUMBOOK_SITE_NAME: "Kickers",
      QUORUMBOOK_PLAYGROUND: "1",
    });
    await sleepUntil(1);
    await expectGuard();
  });
});
