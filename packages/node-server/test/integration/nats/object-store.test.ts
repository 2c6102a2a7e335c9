// The object store loses or damages what it holds, and the nodes repair it. The tests continue one book.
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type ObjectStore, Objm } from "@nats-io/obj";
import type { Book, Segment } from "@quorumbook/betting-core";
import { waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { ArchiveFolder } from "../../../src/segments/archive-folder.ts";
import { NodeFiles } from "../../../src/archive/node-files.ts";
import { PeerFiles } from "../../../src/archive/peer-files.ts";
import { fileNameOf } from "../../../src/segments/segment-file.ts";
import { SharedCopies } from "../../../src/archive/shared-copies.ts";
import { BettingStateMachine } from "../../../src/replication/book/betting-state-machine.ts";
import { BOOK_VERSIONS } from "../../../src/replication/book-versions.ts";
import type { NatsLog } from "../../../src/replication/log/nats/nats-log.ts";
import { BookObjects } from "../../../src/replication/log/nats/object-store.ts";
import { asOperator, folder, open, opening, startServer, stopServer } from "../support/example-server.ts";
import { hasNats } from "../support/nats.ts";

const BOOK = "quorumbook_book";
const BUCKET = `OBJ_${BOOK}`;
const WAIT_MS = 40_000;

const inBucket = <T>(work: (store: ObjectStore) => Promise<T>) =>
  asOperator(async (manager) => work(await new Objm(manager.jetstream()).open(BOOK)));
const stateOf = (name: string) => asOperator(async ({ streams }) => (await streams.info(name)).state);
const stored = async (prefix: string) =>
  (await inBucket((store) => store.list())).filter(({ name }) => name.startsWith(prefix));

async function started(node: string, machine?: BettingStateMachine) {
  const opened = await open(node, undefined, machine);
  onTestFinished(() => opened.log.close());
  return opened;
}

async function leading(node: string, machine?: BettingStateMachine) {
  const opened = await started(node, machine);
  await waitFor("it leads", async () => opened.log.status().role === "leader");
  return opened;
}

function filesIn(name: string): NodeFiles {
  return new NodeFiles(new ArchiveFolder(join(folder, name)), () => undefined);
}

/** Gives a node an archive of files with two chunks each, and stores them. */
async function archiveOf(log: NatsLog, name: string, count: number) {
  const files = filesIn(name);
  const archive = { segments: [] as Segment[], forgotten: 0 };
  for (let number = 1; number <= count; number++) {
    const hash = await files.folder.write(number, Readable.from([Buffer.alloc(200_000, name + number)]));
    const segment = { number, hash } as Segment;
    files.add(segment);
    archive.segments.push(segment);
    await log.sharedFiles.put(fileNameOf(segment), files.folder.pieces(segment));
  }
  const copiesOf = (own: NodeFiles) =>
    new SharedCopies({
      shared: log.sharedFiles,
      book: () => ({ archive }) as unknown as Book,
      files: own,
      roundMs: 600_000,
      onWarning: () => undefined,
    });
  return { files, archive, copiesOf };
}

describe.skipIf(!hasNats)("the object store", { timeout: 120_000 }, () => {
  beforeAll(async () => {
    await startServer();
    const { log } = await open("keeper");
    await log.raiseVersion(BOOK_VERSIONS.max, WAIT_MS);
    await log.submit(opening, WAIT_MS);
    await log.takeSnapshot();
    await log.close();
  });
  afterAll(stopServer);

  it("gets a new snapshot when a new node finds the only one damaged", async () => {
    const [snapshot] = await stored("snapshot/");
    await inBucket((store) => store.putBlob({ name: snapshot?.name ?? "" }, Buffer.from("rubbish")));
    const fresh = await started("fresh");
    await waitFor("it says what it needs", async () =>
      /is damaged\. A running node/.test(fresh.warnings.join()),
    );
    await started("keeper");
    await waitFor("the new node is ready", async () => fresh.log.status().ready);
    expect(fresh.log.status().appliedIndex).toBe(1);
  });

  it("is made again, with a snapshot, after it was deleted", async () => {
    await asOperator(({ streams }) => streams.delete(BUCKET));
    const { log, warnings } = await leading("keeper");
    await waitFor("it has a snapshot", async () => (await stored("snapshot/")).length === 1);
    // The cut follows the upload. If the node closed before it, its next start would repeat it during the next test.
    await waitFor("the repair is over", () => log.status().objectStore?.lacksSnapshot === false);
    expect(warnings).toContainEqual(expect.stringContaining("snapshot on the NATS servers is missing"));
  });

  it("has no room for a snapshot: the node says so, and the cut is made later", async () => {
    const limit = (max_bytes: number) => asOperator(({ streams }) => streams.update(BUCKET, { max_bytes }));
    const { log } = await started("keeper");
    await log.barrier(WAIT_MS);
    await limit((await stateOf(BUCKET)).bytes + 100);
    await log.barrier(WAIT_MS);
    await log.takeSnapshot();
    expect(log.status().objectStore).toEqual({ lacksSnapshot: false, cutFails: true });
    await log.close();
    const before = (await stateOf(BOOK)).first_seq;
    await limit(-1);
    await started("keeper");
    await waitFor("the stream is cut", async () => (await stateOf(BOOK)).first_seq > before);
  });

  it("gets a new snapshot after `forget`, and the stream is cut behind that", async () => {
    const machine = new BettingStateMachine();
    const { log } = await leading("keeper", machine);
    await log.barrier(WAIT_MS);
    const { last_seq } = await stateOf(BOOK);
    vi.spyOn(machine.book.archive, "forgotten", "get").mockReturnValue(1);
    await waitFor("the stream is cut", async () => (await stateOf(BOOK)).first_seq >= last_seq);
  });

  it("loses the chunks of an abandoned upload, and nothing else", async () => {
    await asOperator(async (manager) => {
      const objects = new BookObjects(manager.jetstream(), manager, BOOK, 1);
      const before = (await stateOf(BUCKET)).messages;
      await manager.jetstream().publish(`$O.${BOOK}.C.unfinished`, "chunk");
      await objects.sweep(Date.now());
      expect((await stateOf(BUCKET)).messages).toBe(before + 1);
      await objects.sweep(Date.now() + 3_600_000);
      expect((await stateOf(BUCKET)).messages).toBe(before);
      expect([...(await objects.list("snapshot/")).values()]).toEqual([true]);
    });
  });

  it("keeps no consumer for a download", async () => {
    const { log } = await leading("keeper");
    await asOperator(async ({ consumers }) => {
      for await (const { name } of consumers.list(BUCKET)) await consumers.delete(BUCKET, name);
    });
    await log.sharedFiles.put("file", Readable.from([Buffer.alloc(300_000)]));
    expect(await buffer(log.sharedFiles.get("file"))).toHaveLength(300_000);
    expect((await stateOf(BUCKET)).consumer_count).toBe(0);
  });

  it("gets back archive files that were deleted, lost a chunk, or were overwritten", async () => {
    const { log } = await leading("keeper");
    const { files, archive, copiesOf } = await archiveOf(log, "whole", 3);
    const [deleted, short, other] = archive.segments.map((each) => `archive/${fileNameOf(each)}`) as [
      string,
      string,
      string,
    ];
    await inBucket((store) => store.delete(deleted));
    const { nuid } = (await inBucket((store) => store.info(short))) ?? {};
    await asOperator(({ streams }) => streams.purge(BUCKET, { filter: `$O.${BOOK}.C.${nuid}`, keep: 1 }));
    await inBucket((store) => store.putBlob({ name: other }, Buffer.from("rubbish")));

    const empty = filesIn("empty");
    const watching = copiesOf(empty);
    while (await watching.work());
    expect(watching.missing).toBe(2);

    const copies = copiesOf(files);
    const peers = new PeerFiles(log, empty);
    await expect(peers.borrow(archive.segments[2] as Segment, 0)).rejects.toThrow("cannot be read from NATS");
    await waitFor("a node with an empty folder gets all files", async () => {
      while (await copies.work());
      for (const segment of archive.segments) await peers.borrow(segment, 0);
      return true;
    });
    expect(copies.missing).toBe(0);
  });

  it("loses forgotten files without a trace, although no node has them in its folder", async () => {
    const { log } = await leading("keeper");
    const { archive, copiesOf } = await archiveOf(log, "old", 2);
    archive.forgotten = 1;
    await copiesOf(filesIn("none")).work();
    const names = [...(await log.sharedFiles.list()).keys()];
    expect(names.filter((name) => name.startsWith("00000001"))).toEqual([]);
    expect(names).toContain(fileNameOf(archive.segments[1] as Segment));
  });
});
