// What a node does with servers and streams that are not as they should be. One server is enough for that.
import { mkdir, rmdir } from "node:fs/promises";
import { join } from "node:path";
import { StorageType } from "@nats-io/jetstream";
import { assertNo, WAIT_MS, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { requireNats } from "@quorumbook/system";
import {
  asOperator,
  folder,
  open,
  opening,
  server,
  startServer,
  stopServer,
} from "../support/example-server.ts";
import { hasNats } from "../support/nats.ts";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { BOOK_VERSIONS } from "../../../src/replication/book-versions.ts";
import { HEARTBEAT_MS } from "../../../src/replication/log/nats/roster.ts";

describe.skipIf(!hasNats)("a node on NATS", () => {
  beforeAll(startServer);
  afterAll(stopServer);

  it("needs only the example's permissions to cut its stream, share files, and idle without writing", async () => {
    const { log, warnings } = await open("node1");
    await log.raiseVersion(BOOK_VERSIONS.max, 20_000);
    await log.submit(opening, 5_000);
    await log.takeSnapshot();
    const file = Buffer.alloc(5_000_000, 7);
    await log.sharedFiles.put("file", Readable.from([file]));
    const stored = await buffer(log.sharedFiles.get("file"));
    assertNo("lost or doubled write", () => expect(stored.equals(file)).toBe(true));
    await log.sharedFiles.remove("file");
    expect(await log.sharedFiles.has("file")).toBe(false);
    const state = () => asOperator(async (manager) => (await manager.streams.info("quorumbook_book")).state);
    expect((await state()).first_seq).toBeGreaterThan(2);
    await waitFor("nothing is written for longer than a heartbeat", async () => {
      const before = await state();
      await Promise.all([log.keepsUp(5_000), sleep(HEARTBEAT_MS + 1_200)]);
      return (await state()).last_seq === before.last_seq;
    });
    await log.close();
    // The only warning is that about an old server, such as the one of Debian 12.
    const { version } = requireNats(process.env["PATH"] ?? "");
    const isOld = version.localeCompare("2.10.27", "en", { numeric: true }) < 0;
    expect(warnings).toEqual(
      isOld ? [expect.stringContaining(`nats-server ${version} may leave a hole`)] : [],
    );
    const fresh = await open("node8");
    const index = await fresh.log.barrier(20_000);
    assertNo("lost or doubled write", () => expect(index).toBe(1));
    await fresh.log.close();
    await asOperator(async (manager) => {
      const { config } = await manager.streams.info("quorumbook_book");
      expect(config).toMatchObject({ storage: "file", deny_delete: true, max_age: 0 });
      await expect(manager.streams.deleteMessage("quorumbook_book", 1)).rejects.toThrow();
    });
  });

  it("exits if the servers refuse it", async () => {
    const { log, fatal } = await open("stranger", "wrong");
    expect((await fatal).message).toMatch(/authorization/i);
    await expect(log.submit(opening, 1_000)).rejects.toMatchObject({ code: "no_leader" });
    await log.close();
  });

  it("tells nothing of a command that nobody took, and does all of it later", async () => {
    const { log } = await open("node2");
    await log.barrier(5_000);
    try {
      await server?.pause();
      await expect(log.submit(opening, 300)).rejects.toMatchObject({ code: "outcome_unknown" });
    } finally {
      server?.resume();
    }
    await waitFor("it goes on", async () => (await log.barrier(1_000)) > 0);
    await log.close();
  });

  it("skips foreign messages in the stream", async () => {
    const { log } = await open("node3");
    const before = await log.barrier(5_000);
    await asOperator((manager) => manager.jetstream().publish("quorumbook.book.log", "hello"));
    expect(await log.barrier(5_000)).toBe(before);
    await log.close();
  });

  it("keeps running if a snapshot cannot be written", async () => {
    const { log, warnings } = await open("node7");
    const before = await log.barrier(5_000);
    const draft = join(folder, "node7", "book.snapshot.tmp");
    await mkdir(draft);
    await asOperator(async (manager) => {
      const client = manager.jetstream();
      for (let i = 0; i < 70; i += 1) await client.publish("quorumbook.book.log", Buffer.alloc(1_000_000));
    });
    expect(await log.barrier(WAIT_MS)).toBe(before);
    await expect.poll(() => warnings.filter((warning) => warning.startsWith("no snapshot"))).toHaveLength(1);
    await rmdir(draft);
    expect(await log.takeSnapshot()).toBe(before);
    await log.close();
  });

  it("refuses another stream of the same name, also an empty one, rather than begin a new book", async () => {
    await asOperator((manager) => manager.streams.delete("quorumbook_book"));
    const gone = await open("node1");
    expect((await gone.fatal).message).toContain("which the servers do not have");
    await gone.log.close();
    const fresh = await open("node4");
    await expect.poll(() => fresh.warnings.join()).toContain("the bucket quorumbook_book has a book");
    await asOperator((manager) => manager.streams.delete("OBJ_quorumbook_book"));
    await fresh.log.submit(opening, WAIT_MS);
    await fresh.log.close();
    const other = await open("node1");
    expect((await other.fatal).message).toContain("made at");
    await other.log.close();
  });

  it("begins no new book after a stream was deleted that had no snapshot yet", async () => {
    const { log } = await open("node4");
    await log.raiseVersion(BOOK_VERSIONS.max, WAIT_MS);
    await waitFor("the bucket is marked", () =>
      asOperator(async ({ streams }) => (await streams.info("OBJ_quorumbook_book")).state.messages === 2),
    );
    await log.close();
    await asOperator(({ streams }) => streams.delete("quorumbook_book"));
    const fresh = await open("node9");
    await expect.poll(() => fresh.warnings.join()).toContain("the bucket quorumbook_book has a book");
    await fresh.log.close();
  });

  it("refuses an in-memory stream, and one that expires messages", async () => {
    const remake = (more: object) =>
      asOperator(async (manager) => {
        await manager.streams.delete("quorumbook_book").catch(() => undefined);
        await manager.streams.add({ name: "quorumbook_book", subjects: ["quorumbook.book.log"], ...more });
      });
    await remake({ storage: StorageType.Memory });
    const first = await open("node5");
    expect((await first.fatal).message).toContain("not kept in files");
    await first.log.close();
    await remake({ max_msgs: 1_000 });
    const second = await open("node6");
    expect((await second.fatal).message).toContain("drops what is old");
    await second.log.close();
  });
});
