// A site's book with real processes: its coins through kills, a new key and a restore, and the temporary book.
import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { QuorumbookClient, RemoteBookmaker } from "@quorumbook/client";
import { assertNo, newFolder, testFetch, waitFor } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";
import { startOwnSite } from "./support/own-site.ts";

const USERS = ["1", "2"];

test("each user's coins add up through kills of the site and of leaders, a new key and a restore", async () => {
  const { system, origin, key: firstKey, database, startSite } = await startOwnSite(3);
  let key = firstKey;
  let site = await startSite();
  using db = new DatabaseSync(database, { timeout: 5_000 });
  const count = (state: string) =>
    db.prepare("select count(*) n from transfers where state = ?").get(state)!["n"] as number;
  const move = (user: string, kind: string) =>
    testFetch(`${origin}/${kind}`, {
      method: "POST",
      headers: { cookie: `user=${user}` },
      redirect: "manual",
    }).catch(() => undefined);
  const backEnd = () => new QuorumbookClient({ url: system.origin, key });
  const expectAllCoins = async (): Promise<void> => {
    await waitFor("no transfer is open", () => count("open") === 0);
    for (const id of USERS) {
      const { balanceCents } = await new RemoteBookmaker(backEnd()).account(id);
      const own = db.prepare("select coins from users where id = ?").get(id)!["coins"] as number;
      assertNo("lost or doubled write", () => expect(own + balanceCents).toBe(1_000));
    }
  };

  const bettor = backEnd().forUser("bettor");
  const stakes = { userId: "bettor", kind: "deposit", amount: 100_000, reference: "stakes" } as const;
  await backEnd().write("POST /api/admin/payments", { body: stakes });
  let bets = 0;

  for (const killsLeader of [false, true, false, true]) {
    const moving = new AbortController();
    const betting = (async () => {
      for (; !moving.signal.aborted; bets++) {
        const bet = { gameId: 1, outcome: `opt${1 + (bets % 2)}`, stake: 2, odds: 2, accept: "any" } as const;
        expect(await bettor.placeBet(bet)).toMatchObject({ type: "accepted" });
      }
    })();
    const traffic = USERS.map(async (user) => {
      for (let turn = 0; !moving.signal.aborted; turn++)
        await move(user, turn % 2 === 0 ? "deposit" : "withdrawal");
    });
    const before = count("accepted");
    await waitFor("transfers go through", () => count("accepted") > before + 10);
    const leader = (await system.nodes()).find(({ role }) => role === "leader");
    if (killsLeader) await system.cluster("kill", "leader");
    await site.stop("SIGKILL");
    moving.abort();
    await Promise.all([...traffic, betting]);
    if (killsLeader) await system.cluster("restart", leader!.nodeId);
    site = await startSite();
  }
  await expectAllCoins();
  const { balanceCents: left } = await new RemoteBookmaker(backEnd()).account("bettor");
  assertNo("lost or doubled write", () => expect(left).toBe(stakes.amount - 2 * bets));

  const ann = backEnd().forUser("1");
  const oldToken = (await backEnd().write("POST /api/site/tokens", { body: { userId: "1" } })) as {
    value: { accessToken: string };
  };
  const bonus = () =>
    backEnd().write(
      "POST /api/admin/users/:id/credit",
      { params: { id: "3" }, body: { amount: 5, reason: "Bonus" } },
      { key: "bonus-3-monday" },
    );
  expect([(await ann.commands.balance()).ok, (await bonus()).type]).toEqual([true, "accepted"]);
  key = (await system.command(["site-key"])).trim();
  for (const old of [firstKey, oldToken.value.accessToken]) {
    const read = () =>
      testFetch(`${system.origin}/api/site/leaderboard`, { headers: { authorization: `Bearer ${old}` } });
    await expect.poll(async () => (await read()).status).toBe(401);
  }
  await bonus();
  expect((await new RemoteBookmaker(backEnd()).account("3")).balanceCents).toBe(5);
  await site.stop();
  site = await startSite(key);

  // The backup has all of Ann's coins in the book, and none of Bob's. By the time of the restore, it is the other way round.
  for (const kind of ["deposit", "deposit"]) await move("1", kind);
  for (const kind of ["withdrawal", "withdrawal"]) await move("2", kind);
  const admin = await system.createAdmin("keeper");
  const login = {
    QUORUMBOOK_URL: system.origin,
    QUORUMBOOK_USER: admin.username,
    QUORUMBOOK_PASSWORD: admin.password,
  };
  const file = join(newFolder(), "book.backup");
  await system.command(["backup", file], { env: login });
  for (const kind of ["withdrawal", "withdrawal"]) await move("1", kind);
  for (const kind of ["deposit", "deposit"]) await move("2", kind);
  await site.stop();
  await system.stop();
  rmSync(system.dataDir, { recursive: true });
  expect(await system.command(["restore", file, "--no-start"])).toContain("quorumbook site-key");
  await system.start();
  // A backup file cannot know whether its key has been replaced since.
  const byOldKey = await backEnd().commands.call("GET /api/admin/restore", { query: {} });
  expect(byOldKey).toMatchObject({ problem: { status: 401 } });
  key = (await system.command(["site-key"])).trim();
  const again = { userId: "1", kind: "withdrawal", amount: 1_000, reference: "the same coins" } as const;
  expect(await backEnd().write("POST /api/admin/payments", { body: again })).toMatchObject({
    problem: { code: "payouts_held" },
  });
  await startSite(key);
  await expect
    .poll(() => backEnd().commands.call("GET /api/admin/restore", { query: {} }))
    .toMatchObject({ value: { hold: null } });
  await expectAllCoins();
  expect(
    await backEnd().forUser("2").placeBet({ gameId: 1, outcome: "opt1", stake: 100, odds: 2, accept: "any" }),
  ).toMatchObject({
    type: "accepted",
  });
});

test("a temporary book ignores other settings, plays the chat's game with its key, and leaves nothing behind", async () => {
  const temporary = newFolder();
  const system = await newSystem({ settings: { TMPDIR: temporary, QUORUMBOOK_RULES: "no rules" } });
  writeFileSync(join(system.folder, "quorumbook.env"), "this is no setting");
  const program = system.launch(["start", "--temporary", "--json"]);
  await program.says('"key"');
  const { url, key } = JSON.parse(program.out) as { url: string; key: string };
  const client = new QuorumbookClient({ url, key });
  const book = new RemoteBookmaker(client);
  for (const customer of ["ann", "bob", "cat"]) await book.deposit({ customer, amountCents: 10_000 });

  const question = await book.ask({ text: "Who is late?", answers: ["Dan", "Eve", "Nobody"] });
  await book.bet({ customer: "ann", question, pick: "Dan", stakeCents: 1000 });
  await book.bet({ customer: "bob", question, pick: "Eve", stakeCents: 2000 });
  await book.bet({ customer: "cat", question, pick: "Dan", stakeCents: 3000 });
  const { payouts } = await book.settle({ question, answer: "Dan" });
  expect(payouts.map(({ customer, profitCents }) => `${customer} ${profitCents}`)).toEqual([
    "cat 1500",
    "ann 500",
    "bob -2000",
  ]);
  expect(await book.customers()).toEqual(["ann", "bob", "cat"]);
  await client.write("PUT /api/site/users/:id", { params: { id: "cat" }, body: { blocked: true } });
  expect((await book.leaderboard()).map(({ customer }) => customer)).toEqual(["ann", "bob"]);
  const moving = await book.ask({ text: "Rain?", answers: ["Yes", "No"], odds: "moving" });
  await expect(
    new RemoteBookmaker(client).bet({ customer: "cat", question: moving, pick: "Yes", stakeCents: 10 }),
  ).rejects.toMatchObject({
    code: "user_blocked",
  });

  const folders = () => readdirSync(temporary).filter((name) => name.startsWith("quorumbook-site-"));
  expect(folders()).toHaveLength(1);
  expect(await program.stop()).toBe(0);
  expect([folders(), existsSync(system.dataDir)]).toEqual([[], false]);
});
