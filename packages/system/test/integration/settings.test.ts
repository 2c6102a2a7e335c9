// `quorumbook settings` on a book of one machine, which then grows into a cluster of three.
import { once } from "node:events";
import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { newFolder, waitFor } from "@quorumbook/test-support";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { portsFrom } from "../../src/config/ports.ts";
import { ClusterValues } from "../../src/held/cluster-values.ts";
import { askBook } from "./support/ask-book.ts";

const CHIEF = { username: "chief", password: "a quiet harbour at dawn" };
const MAIL_PASSWORD = "the-password-of-the-mail";
const stores = newFolder();
let first: System;
let second: System;
let third: System;
let token: string;

/** It knows one password, and quotes any other in its refusal. */
const mail = createServer((socket) => {
  socket.on("error", () => socket.destroy()).write("220 ready\r\n");
  createInterface({ input: socket })
    .on("error", () => socket.destroy())
    .on("line", (line) => {
      const password = Buffer.from(line.slice("AUTH PLAIN ".length), "base64").toString().split("\0")[2];
      if (!line.startsWith("AUTH")) socket.write("250-ready\r\n250 AUTH PLAIN\r\n");
      else socket.write(password === MAIL_PASSWORD ? "235 welcome\r\n" : `535 ${password} is wrong\r\n`);
    });
});
const mailUrl = (password: string) =>
  `smtp://book:${password}@127.0.0.1:${(mail.address() as AddressInfo).port}`;
const settings = (at: System, words: string, input = "") =>
  at.run(["settings", ...words.split(" ")], { input });
const get = async (at: System, path: string) =>
  (await askBook(`${at.origin}/api/${path}`, { headers: { authorization: `Bearer ${token}` } })).text;
const startsOfNode = ({ dataDir }: System) =>
  readFileSync(join(dataDir, "logs/node1.log"), "utf8").split("the node listens").length - 1;

beforeAll(async () => {
  await once(mail.listen(0, "127.0.0.1"), "listening");
  for (const name of ["old", "new"]) mkdirSync(join(stores, name));
  first = await newSystem({ isShared: true, settings: { QUORUMBOOK_RATE_LIMIT: "0" } });
  await first.command(["init", "--yes", "--recommended", "--feeds", "none", "--backup", join(stores, "old")]);
  await first.start([], { QUORUMBOOK_ADMIN: `chief:${CHIEF.password}` });
  const { json } = await askBook(`${first.origin}/api/auth/login`, { method: "POST", body: CHIEF });
  token = (json as { accessToken: string }).accessToken;
});
afterAll(() => void mail.close());

describe("a book of one machine", () => {
  const SET_MAIL = "set SMTP_URL MAIL_FROM=book@bets.example SITE_NAME=Harbour";

  it("changes nothing if the mail server refuses the password, and does not repeat it", async () => {
    const { code, output } = await settings(first, SET_MAIL, mailUrl("a-mistyped-password"));
    expect([code, output]).toEqual([
      1,
      expect.stringMatching(/nothing was changed.*\n.*mail server.*535 \*\*\* is wrong/),
    ]);
    expect(await get(first, "auth/site")).not.toContain("Harbour");
  });

  it("takes a mail server while its node goes on, and shows the password in no listing or log", async () => {
    expect(await settings(first, SET_MAIL, `${mailUrl(MAIL_PASSWORD)}\r\n`)).toMatchObject({
      code: 0,
      err: "",
    });
    await expect.poll(() => get(first, "auth/site")).toContain("Harbour");
    expect(startsOfNode(first)).toBe(1);
    // The launcher's job has done this, and the node speaks for it.
    const metrics = `http://127.0.0.1:${portsFrom(first.port).nodeHttp(1)}/metrics`;
    await expect
      .poll(async () => (await askBook(metrics)).text)
      .toMatch(/last_success_seconds{task="settings"} [1-9]/);
    const { out } = await settings(first, "show");
    expect(out).toMatch(
      /BACKUP_URL +quorumbook.env .*RATE_LIMIT +the environment.*SMTP_URL +the cluster +smtp:..book:\*\*\*@/s,
    );
    const holders = readdirSync(first.dataDir, { recursive: true, encoding: "utf8" }).filter((name) => {
      const path = join(first.dataDir, name);
      return (
        statSync(path, { throwIfNoEntry: false })?.isFile() && readFileSync(path).includes(MAIL_PASSWORD)
      );
    });
    expect(holders).toEqual(["held/values.json"]);
  });

  it("starts all its servers again for a setting of the launcher", async () => {
    expect(await settings(first, "set ACME_URL=https://127.0.0.1/acme")).toMatchObject({ code: 0, err: "" });
    await first.program.ready(2);
  });
});

describe("a cluster", () => {
  async function joined(line: string): Promise<System> {
    const machine = await newSystem({ isShared: true });
    await machine.command(["join"], { input: await first.command(["join-token"]) });
    appendFileSync(join(machine.folder, "quorumbook.env"), line);
    await machine.start();
    await waitFor("it votes", async () =>
      ["follower", "leader"].includes((await machine.nodes())[0]?.role ?? ""),
    );
    return machine;
  }

  it("names a setting in which one machine's file differs", async () => {
    await first.stop();
    await first.command(["init", "--cluster", "127.0.0.1"]);
    await first.start();
    second = await joined("QUORUMBOOK_SITE_NAME=Overruled\n");
    third = await joined("QUORUMBOOK_BACKUP_DAYS=1\n");
    await waitFor("all machines have the values", async () =>
      (await ClusterValues.at(first.dataDir).look())?.members.every(({ report }) => report?.taken),
    );
    await expect
      .poll(() => get(first, "cluster/check"))
      .toContain("QUORUMBOOK_BACKUP_DAYS has one value on node-");
    expect(await get(first, "cluster/check")).not.toContain("SITE_NAME");
  });

  it("tries a store from every machine", async () => {
    writeFileSync(join(stores, "file"), "");
    const { err } = await settings(second, `set BACKUP_URL=${join(stores, "file")}`);
    expect(err.match(/the backup's store does not work/g)).toHaveLength(3);
  });

  it("moves its backup by one command, which a machine that was down follows", async () => {
    await third.stop();
    const { output } = await settings(second, `set BACKUP_URL=${join(stores, "new")} BACKUP_DAYS=9`);
    expect(output).toMatch(/has taken.*has taken.*is down, and takes the change when it returns/s);
    await expect.poll(() => readdirSync(join(stores, "new"))).toContain("books");
    await (await third.start()).says(/the cluster has changed .*BACKUP_DAYS/);
    const cluster = ClusterValues.at(third.dataDir);
    await cluster.untilTaken((await cluster.insist((view) => view)).revision);
    expect(await settings(third, "save copy.env")).toMatchObject({ code: 0 });
    expect(readFileSync(join(third.folder, "copy.env"), "utf8")).toMatch(/BACKUP_DAYS=9\n.*the-password/s);
  });
});
