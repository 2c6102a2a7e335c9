// A real season on three nodes, followed by the warehouse and by a receiver of webhooks, while leaders and followers are killed.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { type Change, type Decision, QuorumbookClient } from "@quorumbook/client";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, freePort, newFolder, Program, waitFor } from "@quorumbook/test-support";
import { newSystem, startSystem, type System } from "@quorumbook/test-support/system";
import { Client } from "pg";
import { Webhook } from "standardwebhooks";
import { expect, onTestFinished, test } from "vitest";
import { findPostgres, startPostgres } from "../../bench/postgres/postgres.ts";
import { seasonMatches } from "../../examples/season/matches.ts";

const PASSWORD = "a-long-enough-secret";
const SECRET = `whsec_${randomBytes(32).toString("base64")}`;
const SETTINGS = { QUORUMBOOK_ADMIN: `admin:${PASSWORD}`, QUORUMBOOK_RATE_LIMIT: "0" };
const postgres = findPostgres();

function valueOf<Value>(decision: Decision<Value>): Value {
  if (decision.type !== "accepted") throw new Error(JSON.stringify(decision.problem));
  return decision.value;
}

async function peopleOf({ origin: url }: System, names: readonly string[]) {
  const admin = new QuorumbookClient({ url });
  expect(await admin.login("admin", PASSWORD)).toBeNull();
  const keyFor = async (scope: "games" | "read") =>
    valueOf(await admin.write("POST /api/auth/keys", { body: { name: scope, scope } })).key;
  const customers = names.map(() => new QuorumbookClient({ url }));
  for (const [at, customer] of customers.entries()) {
    expect(await customer.register(names[at]!, PASSWORD)).toBeNull();
    valueOf(await customer.deposit(1_000_000));
  }
  return {
    admin,
    customers,
    trader: new QuorumbookClient({ url, key: await keyFor("games") }),
    key: await keyFor("read"),
  };
}

type People = Awaited<ReturnType<typeof peopleOf>>;
const PATIENT = { safeRetries: 100 };

/** Every fifth match gets a wrong result first, and every seventeenth is voided. */
async function play(
  { trader, customers }: People,
  { home, away, winner }: ReturnType<typeof seasonMatches>[number],
  number: number,
) {
  const body = { question: `${home} – ${away}`, category: "real", outcomes: [home, "Draw", away] } as const;
  const params = { id: valueOf(await trader.write("POST /api/games", { body }, PATIENT)).id };
  const customer = customers[number % customers.length]!;
  const order = {
    gameId: params.id,
    outcome: `opt${1 + (number % 3)}`,
    stake: 101 + number,
    odds: 1.01,
    accept: "any",
  } as const;
  const { bet } = valueOf(await customer.placeBet(order, PATIENT));
  if (number % 11 === 0)
    valueOf(
      await customer.write(
        "POST /api/bets/:id/cash-out",
        { params: { id: bet.id }, body: { price: 1, accept: "any" } },
        PATIENT,
      ),
    );
  if (number % 17 === 0) {
    valueOf(await trader.write("POST /api/games/:id/void", { params, body: {} }, PATIENT));
    return;
  }
  valueOf(await trader.write("POST /api/games/:id/close", { params, body: {} }, PATIENT));
  valueOf(
    await trader.write(
      "POST /api/games/:id/settle",
      { params, body: { winner: number % 5 === 0 ? "opt2" : winner } },
      PATIENT,
    ),
  );
  if (number % 5 === 0)
    valueOf(
      await trader.write(
        "POST /api/games/:id/resettle",
        { params, body: { winner, reason: "A typing error" } },
        PATIENT,
      ),
    );
}

async function openWarehouse() {
  const folder = newFolder();
  chmodSync(folder, 0o755);
  const server = await startPostgres(postgres!, join(folder, "postgres"), false);
  const url = `postgres://postgres@127.0.0.1:${server.port}/bench`;
  const database = new Client(url);
  await database.connect();
  onTestFinished(async () => {
    await database.end();
    await server.stop();
  });
  const command = [
    process.execPath,
    "--conditions=@quorumbook/source",
    join(projectRoot, "examples/warehouse/main.ts"),
  ];
  return {
    launch: ({ origin }: System, key: string, ...words: string[]) =>
      new Program([...command, ...words], {
        env: { QUORUMBOOK_URL: origin, QUORUMBOOK_KEY: key, WAREHOUSE_URL: url },
      }),
    rows: async (sql: string) =>
      (await database.query({ text: sql, rowMode: "array" })).rows.map((row: unknown[]) => row.join(" ")),
  };
}

async function expectSameBook(
  warehouse: Awaited<ReturnType<typeof openWarehouse>>,
  admin: QuorumbookClient,
): Promise<void> {
  const [bets, users] = [[] as string[], new Set<string>([admin.user!.id])];
  let won = 0;
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await admin.commands.call("GET /api/admin/bets", {
      query: { limit: 200, consistency: "linearizable", ...(cursor && { cursor }) },
    });
    if (!page.ok) throw new Error(page.problem.detail);
    for (const { id, userId, gameId, stake, payout, status } of page.value.items) {
      bets.unshift([id, userId, gameId, stake, payout ?? 0, status].join(" "));
      users.add(userId);
      won += payout === null ? 0 : stake - payout;
    }
    cursor = page.value.nextCursor;
  }
  const balances: string[] = [];
  for (const id of [...users].toSorted()) {
    const customer = await admin.commands.customer(id);
    balances.push(`${id} ${customer.ok && customer.value.balance}`);
  }
  const copy = [
    await warehouse.rows("SELECT bet_id, user_id, game_id, stake, payout, status FROM bets ORDER BY bet_id"),
    await warehouse.rows("SELECT user_id, balance FROM balances ORDER BY user_id"),
    await warehouse.rows("SELECT sum(won) FROM house_results"),
  ];
  assertNo("lost or doubled write", () => expect(copy).toEqual([bets, balances, [String(won)]]));
}

/** It checks each signature with the standard's own library. Every third request fails, in one of three ways. */
async function openReceiver() {
  const taken: Change[] = [];
  let requests = 0;
  const receive = (request: IncomingMessage, response: ServerResponse, body: string): void => {
    const { data } = new Webhook(SECRET).verify(body, request.headers as Record<string, string>) as {
      data: Change;
    };
    expect(request.headers["webhook-id"]).toBe(data.id);
    if (++requests % 3 !== 0) taken.push(data);
    else if (requests % 9 === 0) request.socket.destroy();
    else response.writeHead(requests % 2 === 0 ? 500 : 307, { location: "/elsewhere" });
    response.end();
  };
  const server = createServer((request, response) => {
    // A sender that is killed leaves its request unfinished.
    void text(request).then(
      (body) => receive(request, response, body),
      () => undefined,
    );
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${port}/hooks`, taken };
}

test.skipIf(postgres === undefined)(
  "the warehouse equals the book, and a failing receiver gets every item in order",
  { timeout: 900_000 },
  async () => {
    const system = await startSystem({ ...SETTINGS, QUORUMBOOK_NODES: "3" });
    const people = await peopleOf(system, ["ann", "bob", "cyd"]);
    const [warehouse, receiver] = [await openWarehouse(), await openReceiver()];
    const env = {
      QUORUMBOOK_URL: system.origin,
      QUORUMBOOK_TOKEN: people.key,
      QUORUMBOOK_WEBHOOK_SECRET: SECRET,
    };
    const launch = () => [
      warehouse.launch(system, people.key),
      system.launch(["changes", "--post", receiver.url, "--cursor-file", "hooks.cursor"], env),
    ];
    let followers = launch();

    const matches = seasonMatches();
    let kills = 0;
    for (let first = 0; first < matches.length; first += 10) {
      const round = Promise.all(
        matches.slice(first, first + 10).map((match, at) => play(people, match, first + at)),
      );
      if (first % 100 === 50) {
        const heard = receiver.taken.length;
        await waitFor("the receiver gets more", () => receiver.taken.length > heard);
        const { nodeId } = await waitFor("a node leads", async () =>
          (await system.nodes()).find(({ role }) => role === "leader"),
        );
        await Promise.all([
          system.cluster("kill", nodeId),
          ...followers.map((program) => program.stop("SIGKILL")),
        ]);
        followers = launch();
        kills++;
        await round;
        await system.cluster("restart", nodeId);
      }
      await round;
    }

    const items = await Array.fromAsync(people.admin.changes({ once: true }));
    expect(items.length).toBeGreaterThan(1_500);
    for (const origin of (await system.origins()).values()) {
      const printed = await system.command(["changes", "--once", "--url", origin], { env });
      assertNo("lost or doubled write", () =>
        expect(printed).toBe(items.map((item) => `${JSON.stringify(item)}\n`).join("")),
      );
    }
    await followers[0]!.waitFor(
      "has all items",
      async () => (await warehouse.rows("SELECT count(*) FROM changes"))[0] === String(items.length),
    );
    await expectSameBook(warehouse, people.admin);
    expect(followers[0]!.out).toContain("the house has won");

    for (let heard = -1; receiver.taken.at(-1)?.id !== items.at(-1)!.id; heard = receiver.taken.length)
      await followers[1]!.waitFor("posts more", () => receiver.taken.length > heard);
    // Only a kill makes the sender go back, to the position that it saved last.
    const places = receiver.taken.map(({ id }) => items.findIndex((item) => item.id === id));
    const distinct = [...new Map(receiver.taken.map((item) => [item.id, item])).values()];
    assertNo("lost or doubled write", () => expect(distinct).toEqual(items));
    const jumps = places.filter((place, at) => at > 0 && place !== places[at - 1]! + 1);
    expect(jumps.length).toBeLessThanOrEqual(kills);
  },
);

test.skipIf(postgres === undefined)(
  "after a restore, the warehouse drops what is lost, and the command stops and says where to go on",
  { timeout: 300_000 },
  async () => {
    const system = await newSystem({ settings: { ...SETTINGS, QUORUMBOOK_NODES: "1" } });
    const [backupKey] = /age1\w+/.exec(await system.command(["backup-key", "backup.key"]))!;
    system.env = { ...system.env, QUORUMBOOK_BACKUP_KEY: backupKey };
    await system.start();
    const people = await peopleOf(system, ["ann"]);
    const warehouse = await openWarehouse();
    const env = { QUORUMBOOK_URL: system.origin, QUORUMBOOK_TOKEN: people.key };
    const print = () => system.run(["changes", "--once", "--cursor-file", "print.cursor"], { env });
    const matches = seasonMatches();
    await play(people, matches[1]!, 1);
    await system.command(["backup", "book.backup"], {
      env: { QUORUMBOOK_URL: system.origin, QUORUMBOOK_USER: "admin", QUORUMBOOK_PASSWORD: PASSWORD },
    });
    await play(people, matches[2]!, 2);
    expect(await warehouse.launch(system, people.key, "--once").ended).toBe(0);
    expect([(await print()).out.includes("betSettled"), (await print()).out]).toEqual([true, ""]);

    await system.stop();
    await system.command([
      "restore",
      "book.backup",
      "--key",
      "backup.key",
      "--data",
      "restored",
      "--no-start",
      "--without-settings",
    ]);
    await system.start([], { QUORUMBOOK_DATA: join(system.folder, "restored") });
    // A client's first request finds the new book, and a write from before it would be refused.
    for (const client of [people.trader, ...people.customers]) await client.commands.games();
    await play(people, matches[3]!, 3);

    const again = warehouse.launch(system, people.key, "--once");
    expect([await again.ended, again.err]).toEqual([0, expect.stringContaining("4 items were dropped")]);
    await expectSameBook(warehouse, people.admin);

    const file = join(system.folder, "print.cursor");
    const [before, refused] = [readFileSync(file, "utf8"), await print()];
    expect([refused.code, refused.out, readFileSync(file, "utf8")]).toEqual([65, "", before]);
    writeFileSync(file, /cursor_outdated.* the cursor ([\w-]+)/.exec(refused.err)![1]!);
    const types = (await print()).out
      .trim()
      .split("\n")
      .map((line) => (JSON.parse(line) as Change).type);
    expect(types).toEqual(["bookRestored", "gameOpened", "betPlaced", "betSettled", "gameSettled"]);
  },
);

test.each([
  [["--post", "http://127.0.0.1:9/"], {}, 2, /needs --cursor-file/],
  [
    ["--post", "http://127.0.0.1:9/", "--cursor-file", "c"],
    { QUORUMBOOK_WEBHOOK_SECRET: "whsec_c2hvcnQ=" },
    78,
    /at least 24 bytes/,
  ],
  [["--cursor-file", "no/such/folder"], {}, 78, /cannot save the cursor/],
  [["--cursor-file", "notes.txt"], {}, 65, /has no cursor/],
  [["--from", "yesterday"], {}, 2, /Must be now, or the cursor/],
])("the command refuses %j before it asks anybody", async (words, env, code, message) => {
  const system = await newSystem();
  writeFileSync(join(system.folder, "notes.txt"), "Buy milk");
  expect(await system.run(["changes", ...words], { env })).toMatchObject({
    code,
    err: expect.stringMatching(message),
  });
});
