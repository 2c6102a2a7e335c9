// An operator follows docs/operate/nats.md, with the shipped permissions.
import { join } from "node:path";
import { waitFor } from "@quorumbook/test-support";
import { startSystem } from "@quorumbook/test-support/system";
import { expect, onTestFinished, test } from "vitest";
import { HighWaterMark } from "../../../src/replication/log/nats/high-water-mark.ts";
import { asOperator, manualSettings, startServer, stopServer } from "../support/example-server.ts";
import { hasNats } from "../support/nats.ts";

test.skipIf(!hasNats)(
  "a book starts, loses its stream, and is backed up from its node",
  { timeout: 240_000 },
  async () => {
    await startServer();
    onTestFinished(stopServer);
    const system = await startSystem({ ...manualSettings(), QUORUMBOOK_NODES: "1" });
    const status = await system.command(["status"]);
    expect(status).toContain("NATS servers: nats1 leader; no further one may be lost");

    await asOperator(({ streams }) => streams.delete("quorumbook_book"));
    await waitFor("check reports it", async () =>
      (await system.run(["check"])).output.includes("have lost the book's stream"),
    );
    await expect(system.command(["status"])).rejects.toThrow("the NATS servers take no writes");
    await system.stop();

    const node = join(system.dataDir, "node1");
    const backUp = (...words: string[]) =>
      system.command(["backup", "book.backup", "--data", node, ...words]);
    const mark = new HighWaterMark(node);
    const { index } = mark.stored!;
    expect(await backUp()).toContain(`everything up to entry ${index},`);
    // A killed node has applied more than its snapshot has.
    mark.advance({ ...mark.stored!, index: index + 1 });
    await mark.settled();
    await expect(backUp()).rejects.toThrow(`add --index ${index}`);
    await backUp("--index", String(index));
    await system.command(["verify", "book.backup"]);
  },
);
