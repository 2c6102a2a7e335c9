// Backups of a book with an archive, from a stub that serves real files. The book has forgotten its first year.
import { readFileSync } from "node:fs";
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import {
  type Applied,
  type Command,
  decodeCommand,
  encodeCommand,
  type Segment,
} from "@quorumbook/betting-core";
import { BettingStateMachine } from "@quorumbook/node-server";
import { ArchiveFolder, fileNameOf } from "@quorumbook/node-server/archive";
import { RaftStore } from "@quorumbook/raft-store";
import { freeAddress } from "@quorumbook/test-support";
import { exitCodes } from "../../../src/lib/exit-codes.ts";
import { twinBooks } from "../../operator/support/archived-books.ts";
import { runProgram } from "../../operator/support/run-program.ts";
import { type StubAnswer, StubService, THREE_NODES } from "../../operator/support/stub-service.ts";

let root: string;
let served: ArchiveFolder;
let snapshot: Buffer;
let segments: readonly Segment[];
let forgotten: number;
/** A complete backup. */
let original: string;

/** The stand-in for the cluster has none, and that is its backups' only fault. */
const NO_ACCOUNTS = {
  exitCode: exitCodes.incomplete,
  message: expect.stringMatching(/^the backup (was kept, but without new|has no) accounts/),
};

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "quorumbook-archive-"));
  served = new ArchiveFolder(join(root, "served"));
  const { archived, forget } = await twinBooks(served);
  forget("2031-01-01");
  ({ forgotten } = archived.archive);
  segments = archived.archive.segments.slice(forgotten);
  // A store has the real clock, so it is given the book that has lived for years.
  const machine = new BettingStateMachine(served);
  const store = await RaftStore.open<Command, Applied>({
    clusterId: "old",
    nodeId: "a",
    dataDir: join(root, "a"),
    members: { a: await freeAddress() },
    machine,
    codec: { encode: encodeCommand, decode: decodeCommand },
  });
  await store.submit({ type: "expire", actor: "system" } as Command);
  await machine.restore(archived.snapshot().encode());
  await store.takeSnapshot();
  snapshot = await buffer((await store.backup())!.data);
  await store.close();
  original = await newFile();
  const { run, service } = await openCluster();
  expect((await run("backup", original)).error).toMatchObject(NO_ACCOUNTS);
  service.close();
});

afterAll(() => rm(root, { recursive: true, force: true }));

const newFile = async () => join(await mkdtemp(join(root, "kept-")), "book.backup");
const fileOf = (folder: string, place: number) => join(folder, "archive", fileNameOf(segments[place]!));
const namesIn = async (folder: string) => (await readdir(join(folder, "archive"))).toSorted();
const problem = (status: number, code: string): StubAnswer => ({ status, body: { code, title: code } });
const fileRoute = (place: number) => `GET /api/cluster/archive/${segments[place]?.number}`;

async function copyOfBackup(): Promise<string> {
  const file = await newFile();
  await cp(dirname(original), dirname(file), { recursive: true });
  return file;
}

async function flipBit(file: string): Promise<void> {
  const bytes = await readFile(file);
  bytes[3] = (bytes[3] ?? 0) ^ 1;
  await writeFile(file, bytes);
}

/** @param first by route: answers that come before the usual one */
async function openCluster(first: Record<string, StubAnswer[]> = {}) {
  const usual: Record<string, StubAnswer> = {
    "GET /api/cluster": { body: THREE_NODES },
    "POST /api/cluster/snapshot": { body: { nodeId: "a", index: 100 } },
    "GET /api/cluster/backup": { body: snapshot, headers: { "book-index": "100" } },
    "GET /api/cluster/backup/keys": { status: 204, body: "" },
    "GET /api/cluster/backup/accounts": { status: 204, body: "" },
    "GET /api/cluster/archive": { body: { nodeId: "a", forgotten, segments } },
    ...Object.fromEntries(
      segments.map((one, place) => [fileRoute(place), { body: readFileSync(served.pathOf(one)) }]),
    ),
  };
  const service = await StubService.open(
    ({ route }) => first[route]?.shift() ?? usual[route] ?? problem(404, "not_found"),
  );
  const run = (...words: string[]) =>
    runProgram(words, { QUORUMBOOK_URL: service.url, QUORUMBOOK_TOKEN: "x.y.z" });
  return { service, run, fetched: () => service.routes.filter((route) => route.includes("/archive/")) };
}

async function cluster(first?: Record<string, StubAnswer[]>) {
  const opened = await openCluster(first);
  onTestFinished(() => opened.service.close());
  return opened;
}

async function restore(file: string, ...more: string[]) {
  const data = join(await mkdtemp(join(root, "restored-")), "x");
  const words = [
    "restore",
    file,
    "--data",
    data,
    "--cluster",
    "new",
    "--node",
    "x",
    "--members",
    "x=127.0.0.1:1",
    ...more,
  ];
  return { data, ...(await runProgram(words)) };
}

describe("quorumbook backup", () => {
  it("copies the segments that are not forgotten", async () => {
    expect(await namesIn(dirname(original))).toEqual(segments.map((one) => fileNameOf(one)));
    expect((await runProgram(["verify", "--backup", original])).out).toContain("the archive is consistent");
  });

  it("copies only what is missing or damaged, which verify names", async () => {
    const file = await copyOfBackup();
    await rm(fileOf(dirname(file), 0));
    await flipBit(fileOf(dirname(file), 2));
    const { out, error } = await runProgram(["verify", "--backup", file]);
    expect(error).toMatchObject({ exitCode: exitCodes.damaged });
    expect(out).toContain(`lacks 1 of ${segments.length} segments: ${forgotten + 1}\n`);
    expect(out).toContain(fileOf(dirname(file), 2));
    const { run, fetched } = await cluster();
    expect((await run("backup", file, "--json")).json).toMatchObject([
      { archive: { segments: segments.length, copied: 2 } },
    ]);
    expect(fetched()).toEqual([fileRoute(2), fileRoute(0)]);
    expect((await runProgram(["verify", "--backup", file])).error).toMatchObject(NO_ACCOUNTS);
  });

  it("asks again for a file that is unavailable or arrives damaged", async () => {
    const { run } = await cluster({
      [fileRoute(1)]: [problem(503, "archive_unavailable"), { body: "half a file" }],
    });
    const file = await newFile();
    const { err, error } = await run("backup", file);
    expect(error).toMatchObject(NO_ACCOUNTS);
    expect(err).toContain("archive_unavailable");
    expect((await runProgram(["verify", "--backup", file])).error).toMatchObject(NO_ACCOUNTS);
  });

  it("keeps a backup without a file that no node has, and says so", async () => {
    const { run } = await cluster({ [fileRoute(1)]: [problem(503, "archive_unavailable")] });
    const file = await newFile();
    const { error, json } = await run("backup", file, "--wait", "0", "--json");
    expect(error).toMatchObject({ exitCode: exitCodes.incomplete });
    expect(json).toMatchObject([{ archive: { gaps: [forgotten + 2] } }]);
    expect(await readFile(file)).toEqual(snapshot);
  });

  it("leaves the earlier backup in place if a file was forgotten meanwhile", async () => {
    const { run } = await cluster({ [fileRoute(1)]: [problem(410, "archive_forgotten")] });
    const file = await newFile();
    await writeFile(file, "yesterday");
    const { error } = await run("backup", file);
    expect(String(error)).toContain(`the backup was not kept: cannot get segment ${forgotten + 2}`);
    expect(await readFile(file, "utf8")).toBe("yesterday");
    expect((await readdir(dirname(file))).toSorted()).toEqual(["archive", "book.backup"]);
  });
});

describe("quorumbook restore", () => {
  it("gives the node its archive", async () => {
    const { data, error } = await restore(original);
    expect(error).toBeUndefined();
    expect(await namesIn(data)).toEqual(await namesIn(dirname(original)));
    expect((await runProgram(["verify", data])).out).toContain("the archive is consistent");
    expect((await runProgram(["replay", data])).out).toMatch(
      /^Only games opened after 2030-04-01.*games +2 +2/s,
    );
  });

  it.each([
    ["missing", rm, /lacks segments that the backup needs: \d+\./],
    ["damaged", flipBit, /is damaged/],
  ])("leaves an empty folder if a file is %s", async (_, spoil, words) => {
    const file = await copyOfBackup();
    await spoil(fileOf(dirname(file), 2));
    const { data, error } = await restore(file);
    expect(error).toMatchObject({
      exitCode: exitCodes.damaged,
      message: expect.stringMatching(words) as string,
    });
    expect(await readdir(data)).toEqual([]);
    const forced = await restore(file, "--accept-gaps");
    expect(forced.error).toBeUndefined();
    expect(await namesIn(forced.data)).toHaveLength(segments.length - 1);
  });
});

it("quorumbook verify passes a node that lacks files, and fails one with a damaged file", async () => {
  const { data } = await restore(original);
  await rm(join(data, "archive"), { recursive: true });
  const { out, error } = await runProgram(["verify", data]);
  expect(error).toBeUndefined();
  expect(out).toContain(`segments: ${forgotten + 1}–${forgotten + segments.length}\n`);
  await cp(served.path, join(data, "archive"), { recursive: true });
  await flipBit(fileOf(data, 1));
  expect(await runProgram(["verify", data, "--json"])).toMatchObject({
    error: { exitCode: exitCodes.damaged },
    json: [{ sound: false, archive: { missing: [], damaged: [fileNameOf(segments[1]!)] } }],
  });
});

it("quorumbook report lets a node add up recent days, and loads a copy if none does", async () => {
  const route = "GET /api/admin/reports/days?from=2031-03-02&timeZone=UTC&consistency=linearizable";
  const words = ["report", "--from", "2031-03-02", "--json"];
  const [ofCopy] = (await runProgram([...words, "--backup", original])).json as [
    { index: number; currency: object; recordsFrom: string; items: { day: string }[] },
  ];
  const { index, currency, recordsFrom, items } = ofCopy;
  expect(items).not.toEqual([]);
  const counting = {
    progress: 0.5,
    index,
    currency,
    recordsFrom,
    bookTimeZone: "UTC",
    hasPayments: false,
    items: [],
  };
  const counted = { ...counting, progress: 1, items };
  const again = `${route}&index=${index}`;
  const quick = await cluster({ [route]: [{ body: counting }], [again]: [{ body: counted }] });
  expect((await quick.run(...words)).json).toEqual([ofCopy]);
  expect(quick.service.routes).toEqual([route, again]);
  for (const refusal of [
    problem(404, "not_found"),
    problem(403, "forbidden"),
    problem(503, "no_leader"),
    { body: { ...counting, waits: true } },
  ])
    expect((await (await cluster({ [route]: [refusal] })).run(...words)).json).toEqual([ofCopy]);

  // An API key may not fetch a copy. It asks again, or fails with the node's own reason.
  const withKey = async (answers: Record<string, StubAnswer[]>) => {
    const { service } = await cluster(answers);
    const result = await runProgram(words, { QUORUMBOOK_URL: service.url, QUORUMBOOK_TOKEN: "qbk_read" });
    return { ...result, routes: service.routes };
  };
  const late = [problem(503, "no_leader"), { body: { ...counting, progress: 0, waits: true } }];
  expect(await withKey({ [route]: late, [again]: [{ body: counted }] })).toMatchObject({
    json: [ofCopy],
    routes: [route, route, again],
  });
  expect(await withKey({ [route]: [problem(403, "forbidden")] })).toMatchObject({
    error: { message: expect.stringContaining("forbidden") },
    routes: [route],
  });
});

it("quorumbook report reads the files of a backup, a node or the cluster, and can keep them", async () => {
  const { out, err } = await runProgram(["report", "--backup", original]);
  expect(out).toContain("2031-03-03");
  expect(err).toContain("The records begin at 2030-04-01");
  const { run, fetched } = await cluster();
  expect((await run("report", "--data", (await restore(original)).data)).out).toBe(out);
  const temporary = await run("report");
  expect(temporary.out).toBe(out);
  await expect(readdir(/archive to (\S+):/.exec(temporary.err)![1]!)).rejects.toThrow("ENOENT");
  for (let turn = 0; turn < 2; turn += 1)
    expect((await run("report", "--archive", join(root, "for-reports"))).out).toBe(out);
  expect(fetched()).toHaveLength(2 * segments.length);
});
