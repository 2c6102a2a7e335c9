// A club for points on three nodes, from `init` to the printed table.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { expect, it } from "vitest";
import { askBook } from "./support/ask-book.ts";

const password = "a long enough password";
const HOUR_MS = 3_600_000;
const IDS = [1, 2, 3, 4, 5, 6];
const settings = {
  QUORUMBOOK_ADMIN: `chief:${password}`,
  QUORUMBOOK_USER: "chief",
  QUORUMBOOK_PASSWORD: password,
  QUORUMBOOK_REGISTRATION: "open",
};

async function signIn({ origin }: System, how: string, username: string) {
  let token: string | undefined;
  async function call(method: string, path: string, body?: object) {
    const headers = { "idempotency-key": randomUUID(), ...(token && { authorization: `Bearer ${token}` }) };
    const answer = await waitFor(`${path} is answered`, async () => {
      const one = await askBook(`${origin}/api/${path}`, { method, headers, body });
      return one.status < 500 && one.status !== 429 && one;
    });
    expect(answer.status, answer.text).toBeLessThan(300);
    return answer.json as Record<string, unknown>;
  }
  token = String((await call("POST", `auth/${how}`, { username, password }))["accessToken"]);
  return call;
}

it("picks outlive a killed leader, the erasure of another member and a restore", async () => {
  const club = await newSystem({ settings: { ...settings, QUORUMBOOK_NODES: "3" } });
  await club.command("init --yes --recommended --feeds none".split(" "));
  const key = join(club.folder, "backup.key");
  const { publicKey } = JSON.parse(await club.command(["backup-key", key, "--json"])) as {
    publicKey: string;
  };
  await club.start([], { QUORUMBOOK_BACKUP_KEY: publicKey });
  const chief = await signIn(club, "login", "chief");
  const [ann, bob] = [await signIn(club, "register", "ann"), await signIn(club, "register", "bob")];
  const fixtures = IDS.map((id) => ({
    ref: `match-${id}`,
    competition: "League",
    round: "Matchday 1",
    participants: [`Home ${id}`, `Away ${id}`],
    startsAt: new Date(Date.now() + HOUR_MS).toISOString(),
    markets: [{ type: "1x2", pricing: { odds: [1.5, 4, 6] } }],
  }));
  await chief("POST", "fixtures", { fixtures });
  await expect.poll(() => ann("GET", "round")).toMatchObject({ missing: IDS.length });
  await bob("POST", "fixtures/1/pick", { winner: 1 });
  await ann("POST", "fixtures/1/joker", { joker: true });
  for (const id of IDS) {
    await ann("POST", `fixtures/${id}/pick`, { winner: 1 });
    if (id === 3) await club.cluster("kill", "leader");
  }
  const { userId } = (await bob("GET", "points/grid"))["own"] as { userId: string };
  await chief("PATCH", `auth/users/${userId}`, { disabled: true });
  await chief("DELETE", `auth/users/${userId}`);
  await expect.poll(() => ann("GET", "points/grid")).toMatchObject({ members: 1 });
  const startsAt = new Date().toISOString();
  const file = join(club.folder, "club.backup");
  await club.command(["backup", file, "--url", club.origin]);
  await club.stop();

  const heir = await newSystem({ settings: { ...settings, QUORUMBOOK_NODES: "1" } });
  await heir.command(["restore", file, "--key", key, "--no-start", "--without-settings"]);
  await heir.start();
  const organiser = await signIn(heir, "login", "chief");
  for (const id of IDS) {
    await organiser("POST", `fixtures/${id}/start`, { startsAt });
    await organiser("POST", `fixtures/${id}/facts`, { facts: { state: "final", score: [1, 0] } });
  }
  const table = await heir.command(["points", "--round", "1", "--url", heir.origin]);
  assertNo("lost or doubled write", () => expect(table).toMatch(/points\n1 +ann +6 +6 +10\.5\n?$/));
});
