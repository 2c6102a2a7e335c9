// A book replaces its secrets alone, grows to four machines, and loses one. Each try with that machine's files is made
// before its removal too, where it must succeed.
import { hash, randomUUID, sign } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, createServer, type TLSSocket } from "node:tls";
import { checkpointBody, type Receipt, signedCheckpoint } from "@quorumbook/betting-core";
import { type Answer, QuorumbookClient } from "@quorumbook/client";
import { BookNotes, endBook, newMark, placeOf, receiptKeyOf } from "@quorumbook/node-server/operations";
import { assertDenied, assertNo, freePort, newFolder, Program, waitFor } from "@quorumbook/test-support";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { beforeAll, describe, expect, it } from "vitest";
import { ClusterValues } from "../../src/cluster-machine/shared-values/cluster-values.ts";
import { readHeld, readMemberKey } from "../../src/cluster-machine/shared-values/held-files.ts";
import { certify } from "../../src/cluster-machine/join/certificates.ts";
import { readKeyPair, readMachine } from "../../src/cluster-machine/join/machine.ts";
import { ACCOUNTS_PROTOCOL, lineOf, VALUES_PROTOCOL } from "../../src/cluster-machine/join/messages.ts";
import { readMarker } from "../../src/data-folder/data-folder.ts";
import { OwnNode } from "../../src/supervisor/own-node.ts";
import { portsFrom } from "../../src/config/ports.ts";
import { signerAt } from "../../src/operator/offline/ask-the-book.ts";
import { askForValues } from "../../src/cluster-machine/secrets/catch-up.ts";
import { askBook } from "./support/ask-book.ts";

const PASSWORD = "a quiet harbour at dawn";
const scratch = newFolder();
const [backup, loot] = [join(scratch, "backup"), join(scratch, "loot")];

let first: System;
let admin: QuorumbookClient;
let firstKey: string;
let receipt: Receipt;

function valueOf<Value>(answer: Answer<Value>): Value {
  return answer.ok ? answer.value : expect.fail(answer.problem.detail);
}

const idOf = (system: System) => readMachine(system.dataDir)?.nodeId ?? "";
/** After a lifted mark, the nodes refuse even this read until the leader has logged the gap. */
const keyAt = ({ origin }: System) =>
  waitFor(async () => ((await askBook(`${origin}/api/receipt-key`)).json as { key?: string }).key);
const nodeOf = ({ port }: System, dataDir: string) =>
  new OwnNode(portsFrom(port).nodeHttp(1), readMarker(dataDir)?.clusterSecret ?? "");
const membersBy = (dataDir: string) => nodeOf(first, dataDir).members();
const expectVoters = (count: number) =>
  expect
    .poll(
      async () =>
        (await membersBy(first.dataDir))?.members.filter((one) => one.voter && one.reachable).length,
    )
    .toBe(count);

function verify(saved: Receipt) {
  const file = join(scratch, "receipt.json");
  writeFileSync(file, JSON.stringify(saved));
  return first.run(["verify-receipt", file, "--key", firstKey, "--book", first.origin]);
}

async function enter(how: "login" | "register", username: string) {
  const { json, headers } = await askBook(`${first.origin}/api/auth/${how}`, {
    method: "POST",
    body: { username, password: PASSWORD },
  });
  const authorization = `Bearer ${(json as { accessToken: string }).accessToken}`;
  const cookie = (headers["set-cookie"] as string[]).map((line) => line.split(";")[0]).join("; ");
  const get = (path: string) => askBook(`${first.origin}/api/${path}`, { headers: { authorization } });
  return {
    get,
    read: async (path = "balance") => (await get(path)).status,
    bet: async () => {
      const body = { gameId: 1, outcome: "opt2", stake: 100, odds: 1.01, accept: "any" };
      const headers = { authorization, "idempotency-key": randomUUID() };
      return (await askBook(`${first.origin}/api/bets`, { method: "POST", body, headers })).status;
    },
    refresh: async () =>
      (await askBook(`${first.origin}/api/auth/refresh`, { method: "POST", body: {}, headers: { cookie } }))
        .status,
  };
}

beforeAll(async () => {
  mkdirSync(backup);
  first = await newSystem({
    isShared: true,
    settings: { QUORUMBOOK_REGISTRATION: "open", QUORUMBOOK_RATE_LIMIT: "0" },
  });
  await first.command(`init --yes --recommended --feeds none --backup ${backup}`.split(" "));
  await first.start([], { QUORUMBOOK_ADMIN: `chief:${PASSWORD}` });
  admin = new QuorumbookClient({ url: first.origin });
  await admin.login("chief", PASSWORD);
  const game = valueOf(
    await admin.commands.createGame(
      { question: "Who?", category: "real", outcomes: ["A", "B"] },
      "game-number-1",
    ),
  );
  await admin.placeBet({ gameId: game.id, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" });
  [firstKey, receipt] = [await keyAt(first), valueOf(await admin.commands.receipt(1))];
});

it("a book of one machine replaces its secrets while it runs, and keeps its logins and receipts", async () => {
  const session = await enter("login", "chief");
  expect(await first.command(["rotate-secrets"])).toContain("nobody is logged out");
  expect([await session.read(), await session.refresh()]).toEqual([200, 200]);
  expect(await keyAt(first)).not.toBe(firstKey);
  const { checkpoint } = valueOf(await admin.commands.receipt(1));
  expect(await signerAt(first.origin, firstKey, checkpoint)).toBe(await keyAt(first));
  expect(await signerAt(first.origin, firstKey, receipt.checkpoint)).toBe(firstKey);
  await expect(signerAt(first.origin, "another book's key", checkpoint)).rejects.toThrow("does not follow");
});

describe("a cluster of four machines", () => {
  let second: System;
  let down: System;
  let stolen: System;
  let stolenKey: string;
  let notes: BookNotes;
  const lootedReceiptKey = () => receiptKeyOf(readFileSync(join(loot, "receipts.key"), "utf8"));

  /** Calls the first machine with a certificate that the stolen authority has made for the member that is down. */
  async function callAsDownMember(port: "raft" | "accounts"): Promise<TLSSocket | undefined> {
    const socket = connect({
      ...(await certify(readKeyPair(loot, "authority"), idOf(down))),
      host: "127.0.0.1",
      port: first.port + (port === "raft" ? 21 : 20),
      ALPNProtocols: [ACCOUNTS_PROTOCOL],
      rejectUnauthorized: false,
    });
    if (port === "accounts") socket.write("GET /healthz HTTP/1.1\r\nhost: book\r\n\r\n");
    // Raft pings a silent caller whose certificate it has accepted.
    return await new Promise((resolve) => {
      socket
        .on("data", () => resolve(socket))
        .on("error", () => socket.destroy())
        .on("close", () => resolve(undefined));
    });
  }

  /** A receipt from a history of one bet, which the book never had. */
  function inventedReceipt(): Receipt {
    const root = hash("sha256", Buffer.concat([Buffer.of(0), Buffer.from(receipt.leaf, "base64")]), "buffer");
    const body = checkpointBody({ origin: stolenKey.split("+")[0] ?? "", size: 1, root });
    const signature = sign(null, Buffer.from(body), lootedReceiptKey());
    return { ...receipt, leafIndex: 0, path: [], checkpoint: signedCheckpoint(body, stolenKey, signature) };
  }

  async function whatTheFilesOpen(): Promise<string[]> {
    const { sealed } = readHeld(first.dataDir);
    const tries = {
      raft: (await callAsDownMember("raft"))?.destroy(),
      accounts: (await callAsDownMember("accounts"))?.destroy(),
      members: await membersBy(loot),
      values: (await ClusterValues.at(loot).newest(sealed)).sealed === sealed,
      receipts: (await verify(inventedReceipt())).code === 0,
    };
    return Object.entries(tries).flatMap(([name, works]) => (works ? [name] : []));
  }

  it("lets in machines that have missed a rotation between their join and their first start", async () => {
    await first.stop();
    await first.command(["init", "--cluster", "127.0.0.1"]);
    await first.start();
    const joined = async () => {
      const system = await newSystem({ isShared: true });
      await system.command(["join"], { input: await first.command(["join-token"]) });
      return system;
    };
    [second, down, stolen] = [await joined(), await joined(), await joined()];
    expect(await first.command(["rotate-secrets"])).toContain(`${idOf(down)} is down`);
    await Promise.all([second, down, stolen].map((system) => system.start()));
    await expectVoters(4);
  });

  it("takes no values from a server that lacks a member's own key", async () => {
    const answer = lineOf({ sealed: readHeld(first.dataDir).sealed, proof: "a guess" });
    const heard: string[] = [];
    const server = createServer(
      { ...readKeyPair(stolen.dataDir, "node"), ALPNProtocols: [VALUES_PROTOCOL] },
      (socket) => {
        heard.push("asked");
        socket
          .on("error", () => undefined)
          .resume()
          .end(answer);
      },
    );
    const port = await freePort();
    await once(server.listen(port, "127.0.0.1"), "listening");
    await askForValues(down.dataDir, { node1: `127.0.0.1:${port + 1}` }, () => heard.push("offered"));
    server.close();
    assertNo("wrongly granted access", () => expect(heard).not.toContain("offered"));
    expect(heard).toEqual(["asked"]);
  });

  it("removes no machine for a name that fits several", async () => {
    expect(await first.run(["rotate-secrets", "--stolen", "127.0.0.1"])).toMatchObject({
      code: 1,
      err: expect.stringContaining("Nothing was changed"),
    });
  });

  it("goes on taking bets after it has read a mark that has every key of a member", async () => {
    for (const name of ["machine", "held", "quorumbook.json", "receipts.key"])
      cpSync(join(stolen.dataDir, name), join(loot, name), { recursive: true });
    notes = (await BookNotes.allIn(placeOf(backup, {}, "the backup")))[0] ?? expect.fail("no book");
    const memberKey = readMemberKey(loot) ?? expect.fail("no key");
    await endBook({ notes, key: lootedReceiptKey() }, await newMark(notes, Date.now(), [memberKey]));
    const staff = await enter("login", "chief");
    // An idle book looks at its store only once a minute.
    await expect.poll(() => staff.bet()).toBe(201);
    await expect
      .poll(async () => (await staff.get("cluster/check")).text)
      .toContain("somebody has this book's keys");
    await expect.poll(() => staff.bet()).toBe(201);
  });

  it("makes the files of a stolen machine worthless, while it runs and another member is down", async () => {
    stolenKey = await keyAt(stolen);
    await down.stop();
    const token = await first.command(["join-token"]);
    const [staff, customer] = [await enter("login", "chief"), await enter("register", "ann")];
    expect(await whatTheFilesOpen()).toEqual(["raft", "accounts", "members", "values", "receipts"]);
    const open = (await callAsDownMember("accounts")) ?? expect.fail("no connection");
    const thief = nodeOf(stolen, loot);
    await expect.poll(() => thief.call("/records")).toHaveProperty("json");
    await expect.poll(() => staff.read("cluster/backup")).toBe(200);

    const rotation = new Program([...first.quorumbook, "rotate-secrets", "--stolen", idOf(stolen)], {
      cwd: first.folder,
      env: first.env,
    });
    await rotation.says("is no longer a member");
    // Its node still has its connections to the others.
    const [read] = await Promise.all([
      thief.call("/records"),
      // oxlint-disable-next-line unicorn/no-await-in-promise-methods
      thief.change({ type: "add-learner", nodeId: "planted", address: `127.0.0.1:${await freePort()}` }),
    ]);
    assertNo("wrongly granted access", () => expect(read).not.toHaveProperty("json"));
    await rotation.says(`${idOf(first)} has taken the change`);
    const late = await callAsDownMember("accounts");
    assertNo("wrongly granted access", () => expect(late).toBeUndefined());

    expect([await rotation.ended, rotation.err]).toEqual([0, ""]);
    const said = rotation.out;
    expect(said.match(/\S+(?= at 127)/g)?.toSorted()).toEqual([first, second, down].map(idOf).toSorted());
    expect(said).toMatch(/^chief +admin/m);
    expect(said).not.toMatch(/^ann /m);
    expect(await keyAt(first)).not.toBe(stolenKey);
    const stillOpen = await whatTheFilesOpen();
    assertNo("wrongly granted access", () => expect(stillOpen).toEqual([]));
    // The requests keep it from ending as an idle one.
    await waitFor("the old connection has ended", () => {
      open.write("GET /healthz HTTP/1.1\r\nhost: book\r\n\r\n");
      return open.destroyed;
    });
    await expect.poll(() => staff.read()).toBe(401);
    assertDenied(await staff.read("cluster/backup"), 401, "a backup with an ended login");
    const opened = await first.run(["verify", backup, "--key", join(loot, "held/member.key")]);
    expect(opened.err).toContain("is not encrypted to the key");
    assertDenied(await staff.refresh(), 401, "the renewal of an ended login");
    expect(await customer.refresh()).toBe(200);
    const joined = await (await newSystem()).run(["join"], { input: token });
    assertNo("wrongly granted access", () => expect(joined.code, "the exit code of join").not.toBe(0));
    expect(joined.err).toContain("print a new token");
    expect((await verify(receipt)).out).toContain("Valid");
    assertNo("wrongly granted access", () => expect(readMarker(stolen.dataDir)).toEqual(readMarker(loot)));
    await stolen.stop();
  });

  it("gives the new secrets to the member that returns", async () => {
    await down.start();
    await expectVoters(3);
    await expect.poll(() => keyAt(down)).toBe(await keyAt(second));
  });

  it("lets the off-site key lift the thief's mark", async () => {
    const staff = await enter("login", "chief");
    const findings = async () =>
      ((await staff.get("cluster/check")).json as { findings: object[] }).findings
        .map((one) => JSON.stringify(one))
        .join();
    await first.command(["lift-mark", backup, "--book", notes.id, "--key", join(first.folder, "backup.key")]);
    await expect.poll(async () => (await staff.bet()) < 500).toBe(true);
    await expect.poll(findings).not.toContain("lift-mark");
    expect(first.program.output).not.toContain("MaxListenersExceededWarning");
  });
});
