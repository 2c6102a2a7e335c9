// @module-tag slow
// @module-tag linux
// Three machines that have joined each other. Each runs a node, an auth server and a gateway.
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "@quorumbook/client";
import { Folder, waitFor } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { beforeAll, describe } from "vitest";
import { askBook } from "../../../packages/system/test/integration/support/ask-book.ts";
import { ADMIN, WITH_ADMIN } from "../acceptance/support/system.ts";
import { GAME, type Members, type Release, STAKE, weekTests } from "./describe-week.ts";

const ANN = { username: "ann", password: "a long enough password" };

async function joinedMachines(): Promise<Members> {
  const previous = join(unpackRelease(PREVIOUS_RELEASE, new Folder("released").path), "main.js");
  const command = (release: Release) => [
    process.execPath,
    release === "present" ? builtProgram("main") : previous,
  ];
  const settings = { ...WITH_ADMIN, QUORUMBOOK_RATE_LIMIT: "0", QUORUMBOOK_CLOCK_WAIT: "0" };
  const machines: System[] = [];
  for (let count = 0; count < 3; count++)
    machines.push(await newSystem({ settings, quorumbook: command("previous"), isShared: true }));
  const clocks = machines.map((machine) => machine.falseClock());
  const [first, ...others] = machines as [System, ...System[]];
  writeFileSync(join(first.folder, "quorumbook.env"), "QUORUMBOOK_NODES=1\n");
  await first.command(["init", "--cluster", "127.0.0.2"]);
  await first.start();
  for (const [at, machine] of others.entries()) {
    const input = await first.command(["join-token"]);
    await machine.command(["join", "--address", `127.0.0.${3 + at}`], { input });
    await machine.start();
  }

  /** Asks one machine after the other, until one has decided the request. */
  const call = async (path: string, token?: string, body?: object, key: string = randomUUID()) => {
    const headers = { "idempotency-key": key, ...(token && { authorization: `Bearer ${token}` }) };
    const request = { method: body ? "POST" : "GET", headers, body };
    const answer = await waitFor(`${path} is decided`, async () => {
      for (const { origin } of machines) {
        const one = await askBook(`${origin}/api/${path}`, request).catch(() => undefined);
        if (one !== undefined && one.status < 500) return one;
      }
      return undefined;
    });
    if (answer.status >= 300) throw new Error(`${path}: ${answer.text}`);
    return answer.json as { accessToken: string; id: number; bet: { id: number }; totalStaked: number };
  };
  const cluster = async (member: number) => {
    const url = `${machines[member]?.origin}/api/cluster`;
    return (await askBook(url, { headers: { "book-details": "1" } })).json as Cluster;
  };
  await waitFor("three machines vote", async () => {
    const { nodes } = await cluster(0);
    return nodes.filter(({ role }) => role === "leader" || role === "follower").length === 3;
  });
  const { id: gameId } = await call("games", (await call("auth/login", undefined, ADMIN)).accessToken, GAME);
  let ann = (await call("auth/register", undefined, ANN)).accessToken;
  await call("deposits", ann, { amount: 1_000_000 });
  const bet = { gameId, outcome: "opt1", stake: STAKE, odds: 1.01, accept: "any" };
  let aheadMs = 0;
  return {
    cluster,
    now: () => Date.now() + aheadMs,
    async install(member, release) {
      const machine = machines[member] as System;
      await machine.stop();
      machine.quorumbook = command(release);
      await machine.start();
    },
    async restartAfter(ms) {
      aheadMs += ms;
      await Promise.all(machines.map((machine) => machine.stop()));
      for (const clock of clocks) clock.set(aheadMs);
      await Promise.all(machines.map((machine) => machine.start()));
      ann = (await call("auth/login", undefined, ANN)).accessToken;
    },
    bet: async (key) => (await call("bets", ann, bet, key)).bet.id,
    totalStaked: async () => (await call(`games/${gameId}?consistency=linearizable`)).totalStaked,
  };
}

describe("three machines of the previous release", { timeout: 360_000 }, () => {
  let members: Members;
  beforeAll(async () => void (members = await joinedMachines()), 360_000);
  weekTests(() => members);
});
