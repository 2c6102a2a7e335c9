// A backup of a state that no log has made, so that nodes can start from it.
import { encodeBackupHead } from "../../src/storage/backup-codec.ts";
import { SnapshotEncoder } from "../../src/storage/snapshot-codec.ts";
import { logIndex, nodeId, term, unixMillis } from "../../src/units.ts";

export async function* backupOfState(
  { index, at, version }: Readonly<Record<"index" | "at" | "version", number>>,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  const encoder = new SnapshotEncoder();
  yield encodeBackupHead({ clusterId: "simulated", nodeId: "node1" });
  yield* encoder.head({
    index: logIndex(index),
    term: term(1),
    at: unixMillis(at),
    configuration: { members: [{ nodeId: nodeId("node1"), address: "127.0.0.1:7000", voter: true }] },
    configurationIndex: logIndex(0),
    machineVersion: version,
  });
  for await (const chunk of chunks) yield* encoder.data(chunk);
  yield* encoder.end();
}
