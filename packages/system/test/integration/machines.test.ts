// A book of one machine grows into a cluster without a database. Each machine has a folder and ports of its own.
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect, createServer } from "node:tls";
import { QuorumbookClient } from "@quorumbook/client";
import { assertNo, expectCrashes, freeEntryPort, newFolder, waitFor } from "@quorumbook/test-support";
import { newSystem, System } from "@quorumbook/test-support/system";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "vitest";
import { certify, createAuthority } from "../../src/join/certificates.ts";
import { IssuedTokens } from "../../src/join/issued-tokens.ts";
import { readKeyPair, readMachine } from "../../src/join/machine.ts";
import { ACCOUNTS_PROTOCOL, CERTIFICATE_PROTOCOL, JOIN_PROTOCOL } from "../../src/join/messages.ts";
import { type Token, tokenIn, tokenText } from "../../src/join/token.ts";
import { markJoining } from "../../src/data-folder/data-folder.ts";
import { askBook } from "./support/ask-book.ts";

const PASSWORD = "a quiet harbour at dawn";
const backup = join(newFolder(), "backup");

class Machine {
  readonly folder: string;
  readonly data: string;
  readonly port: number;
  readonly #system: System;

  constructor(system: System) {
    ({ folder: this.folder, dataDir: this.data, port: this.port } = system);
    this.#system = system;
  }

  run(words: string, input = "") {
    return this.#system.run(words.split(" "), { input });
  }

  start(env = {}) {
    return this.#system.start([], env);
  }

  stop() {
    return this.#system.stop();
  }

  async token(): Promise<Token> {
    return tokenIn((await this.run("join-token")).out) as Token;
  }

  async roles(): Promise<string> {
    const { json } = await askBook(`http://127.0.0.1:${this.port}/api/cluster`);
    return String((json as { nodes?: { role: string }[] }).nodes?.map(({ role }) => role).sort());
  }

  async login(): Promise<QuorumbookClient> {
    const client = new QuorumbookClient({ url: `http://127.0.0.1:${this.port}` });
    // The pause keeps the tries below the limit on logins.
    await waitFor(
      "the chief is signed in",
      async () => (await client.login("chief", PASSWORD)) === null || sleep(500, false),
    );
    return client;
  }
}

const newMachine = async () => new Machine(await newSystem({ isShared: true }));
const expectRoles = (machine: Machine, roles: string) => expect.poll(() => machine.roles()).toBe(roles);

async function expectOneBet(machine: Machine): Promise<void> {
  expect(isBetPlaced, "an earlier test has placed the bet").toBe(true);
  const { http } = await machine.login();
  const bets = await waitFor("the bets are read", async () => {
    const answer = await http.get<object>("/api/bets?consistency=linearizable");
    return answer.ok ? answer.value : sleep(500, undefined);
  });
  assertNo("lost or doubled write", () => expect(bets).toMatchObject({ items: [{ stake: 100 }] }));
}

let first: Machine;
let second: Machine;
let third: Machine;
let gameId: number;
let isBetPlaced = false;

beforeAll(async () => {
  mkdirSync(backup);
  first = await newMachine();
  await first.run(`init --yes --recommended --feeds none --name Harbour --backup ${backup}`);
  await first.start({ QUORUMBOOK_ADMIN: `chief:${PASSWORD}` });
  const game = await (await first.login()).commands.createGame(
    { question: "Who?", category: "real", outcomes: ["A", "B"] },
    "game-number-1",
  );
  if (!game.ok) throw new Error(game.problem.detail);
  gameId = game.value.id;
});

describe("a book of one machine", () => {
  it("becomes the first of a cluster while it is stopped, at an address of its own", async () => {
    expect((await first.run("join-token")).err).toContain("init --cluster ADDRESS");
    expect((await first.run("init --cluster 127.0.0.2")).code).not.toBe(0);
    await first.stop();
    expect((await first.run("init --cluster 0.0.0.0")).err).toContain("must be the IP address");
    expect(await first.run("init --cluster 127.0.0.2")).toMatchObject({ code: 0, err: "" });
    expect((await first.run("init --cluster 127.0.0.2")).err).toContain("belongs to a cluster already");
    expect((await first.run("start --fresh")).err).toContain("machine of a cluster");
    await first.start();
  });
});

describe("a machine gets nothing", () => {
  async function expectNothing(token: Token, why: string): Promise<void> {
    const stranger = await newMachine();
    const { code, err } = await stranger.run("join", tokenText(token));
    assertNo("wrongly granted access", () => expect(code, "the exit code of join").not.toBe(0));
    expect(err).toContain(why);
    expect(code).toBe(1);
    expect(readdirSync(stranger.folder, { recursive: true })).toEqual(["data", "data/join.unfinished"]);
  }

  it("with an ended token", async () => {
    await expectNothing(
      new IssuedTokens(first.data).issue((await first.token()).address, 0),
      "the token ended at",
    );
  });

  it("with a changed token", async () => {
    await expectNothing({ ...(await first.token()), secret: "A".repeat(43) }, "does not know the token");
    expect(await first.roles()).toBe("leader");
  });

  it("with a used token, of two that race", async () => {
    const token = await first.token();
    const rivals = [await newMachine(), await newMachine()] as const;
    const ends = await Promise.all(rivals.map((machine) => machine.run("join", tokenText(token))));
    assertNo("wrongly granted access", () => expect(ends.map(({ code }) => code)).not.toEqual([0, 0]));
    expect(new Set(ends.map(({ code }) => code))).toEqual(new Set([0, 1]));
    second = rivals[ends[0]?.code === 0 ? 0 : 1];
    await expectNothing(token, "used already");
  });

  it.each(["its own", "the cluster's"])(
    "and sends nothing, if a stranger answers and shows %s authority",
    async (shown) => {
      const other = await createAuthority();
      const { cert, key } = await certify(other, "node1");
      const chain = cert + (shown === "its own" ? other : readKeyPair(first.data, "authority")).cert;
      let heard = "";
      const server = createServer({ cert: chain, key, ALPNProtocols: [JOIN_PROTOCOL] }, (socket) =>
        socket.on("error", () => undefined).on("data", (chunk) => (heard += String(chunk))),
      );
      const port = (await freeEntryPort()) + 20;
      await once(server.listen(port, "127.0.0.1"), "listening");
      await expectNothing(
        { ...(await first.token()), address: { host: "127.0.0.1", port } },
        "the token was not sent",
      );
      server.close();
      assertNo("wrongly granted access", () => expect(heard).toBe(""));
    },
  );

  it.each([ACCOUNTS_PROTOCOL, CERTIFICATE_PROTOCOL])(
    "from %s without a member's certificate",
    async (protocol) => {
      const socket = connect({
        host: "127.0.0.2",
        port: first.port + 20,
        ALPNProtocols: [protocol],
        rejectUnauthorized: false,
      });
      socket.write("GET /healthz HTTP/1.0\r\n\r\n");
      const answer = await text(socket).catch(() => "");
      assertNo("wrongly granted access", () => expect(answer).toBe(""));
    },
  );
});

describe("machines that join", () => {
  it("vote once they have started, and serve the first one's book, settings and accounts", async () => {
    await second.start();
    await expectRoles(second, "follower,leader");
    third = await newMachine();
    const token = tokenText(await second.token());
    expect((await first.run("join", token)).err).toContain("Run it in an empty folder");
    // The token does not arrive, and the script goes on.
    expect((await third.run("join")).code).toBe(1);
    for (const words of ["start", "start --fresh", "init --cluster 127.0.0.3"])
      expect(await third.run(words)).toMatchObject({ code: 78, err: expect.stringContaining("join-token") });
    // This join is cut off before its last step.
    expect((await third.run("join --address 127.0.0.3", tokenText(await second.token()))).code).toBe(0);
    rmSync(join(third.data, "quorumbook.json"));
    markJoining(third.data);
    expect((await third.run("start")).err).toContain("has not finished joining");
    expect(await third.run("join --address 127.0.0.3", token)).toMatchObject({ code: 0, err: "" });
    expect((await third.run("join", token)).err).toContain("is not empty");
    await third.start();
    await expectRoles(third, "follower,follower,leader");
    expect((await third.run("status")).out).toMatch(
      new RegExp(`^node1 .* 127.0.0.2:${first.port + 21}$`, "m"),
    );
    const client = await third.login();
    expect(
      (await client.placeBet({ gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" })).type,
    ).toBe("accepted");
    isBetPlaced = true;
    // While the way to the accounts is slow, the page comes from the node, and lacks the name.
    const page = () => askBook(`http://127.0.0.1:${third.port}/`, { headers: { accept: "text/html" } });
    await expect.poll(async () => (await page()).text).toContain("Harbour");
    expect((await third.run("create-admin eve")).err).toContain("on the machine of node1");
    expect(existsSync(join(third.data, "auth", "keys"))).toBe(false);
  });

  it("come back after all have stopped", async () => {
    await Promise.all([first, second, third].map((machine) => machine.stop()));
    await Promise.all([first, second, third].map((machine) => machine.start()));
    await expectRoles(first, "follower,follower,leader");
    await expectOneBet(second);
  });

  it("begin no second book where the files are lost, and replace themselves from an empty folder", async () => {
    expectCrashes();
    const { nodeId } = readMachine(third.data) ?? {};
    await third.run("cluster kill node1");
    renameSync(join(third.data, "node1"), join(third.folder, "lost"));
    mkdirSync(join(third.data, "node1"));
    expect((await third.run("cluster restart node1")).err).toContain("its files are missing");
    await third.stop();
    expect(await third.run("start")).toMatchObject({
      code: 65,
      err: expect.stringContaining(`join --replace ${nodeId}`),
    });
    rmSync(third.data, { recursive: true });
    for (const words of ["start", "start --fresh", "init --cluster 127.0.0.3"])
      expect(await third.run(words)).toMatchObject({ code: 65, err: expect.stringContaining("no new book") });
    expect(readdirSync(third.data)).toEqual([]);
    const again = new Machine(new System(third.port, { isShared: true }));
    const token = tokenText(await first.token());
    expect((await again.run("join --address 127.0.0.3", token)).err).toContain(`--replace ${nodeId}`);
    expect((await again.run(`join --address 127.0.0.3 --replace ${nodeId}`, token)).code).toBe(0);
    await again.start();
    await expectRoles(first, "follower,follower,leader");
  });

  it("replace the first one, and the others find the accounts where they were restored", async () => {
    await first.stop();
    const login = { method: "POST", body: { username: "chief", password: PASSWORD } };
    const atSecond = (path: string) => `http://127.0.0.1:${second.port}${path}`;
    expect(await askBook(atSecond("/api/auth/login"), login)).toMatchObject({
      status: 503,
      json: { code: "overloaded" },
    });
    const asBrowser = { headers: { accept: "text/html" } };
    expect((await askBook(atSecond("/api/auth/oidc/callback"), asBrowser)).text).toContain("Back soon");
    await expect.poll(async () => (await askBook(atSecond("/"), asBrowser)).text).toContain('id="app"');
    const heir = await newMachine();
    const { out } = await heir.run("join --replace 127.0.0.2", tokenText(await second.token()));
    expect(out).toContain("node1 had the only copy of the accounts");
    const key = join(first.folder, "backup.key");
    expect((await heir.run(`restore ${backup} --accounts --key ${key}`)).code).toBe(0);
    await heir.start();
    await expectRoles(second, "follower,follower,leader");
    await expectOneBet(second);
  });
});
