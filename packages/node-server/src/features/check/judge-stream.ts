// On NATS the servers hold the log, and the nodes are only copies. So the servers get the advice about a quorum.
import { type Item, itemOf, type Kind, minuteOf } from "@quorumbook/server-kit";
import { SERVER_VERSION_MIN } from "../../replication/log/nats/stream-health.ts";
import type { StreamReport, StreamRollback } from "../../replication/log/replicated-log.ts";

const OF_OWN_RAFT: ReadonlySet<string> = new Set<Kind>(["two-voters", "lone-machine"]);
const OF_NO_STREAM: ReadonlySet<string> = new Set<Kind>(["no-leader", "write-refused", "node-lags"]);
const REPLACE =
  "run quorumbook snapshot, see that quorumbook status reports no failed cut, and only then start the server with an empty store_dir";
const SILENT_NODE = {
  effect: "On NATS, customers can bet while any node runs.",
  remedy:
    "Start it. If it exits again, keep its folder, and read its log. If its disk is lost, start it with an empty folder. A node that you have removed leaves this list after a day.",
  manual: "docs/operate/nats.md#operate",
};

export function withStream(items: readonly Item[], stream: StreamReport | undefined): readonly Item[] {
  if (stream === undefined) return items;
  const isDown = stream.state !== "available";
  const kept = items
    .filter(({ kind }) => !OF_OWN_RAFT.has(kind) && !(isDown && OF_NO_STREAM.has(kind)))
    .map((item) => (item.kind === "node-silent" ? { ...item, ...SILENT_NODE } : item));
  return [
    ...(isDown ? [unavailable(stream)] : stream.servers.flatMap((server) => ofServer(server, stream))),
    ...kept,
  ];
}

export function revertedStream({ nodeId, lastAt }: StreamRollback): Item {
  const item = itemOf(
    "node-fenced",
    `The NATS servers were reverted: ${nodeId} had entries up to ${minuteOf(lastAt)} that the stream lacks.`,
    `Keep the folder of ${nodeId}. To get its entries back, stop all nodes, and restore the continuous backup, or the file from quorumbook backup FILE --data NODE_FOLDER. To continue without them, run quorumbook accept-store --discard-missing-entries where a node runs, and start ${nodeId} with an empty folder.`,
    nodeId,
  );
  return { ...item, manual: "docs/operate/nats.md#a-deleted-or-reverted-stream" };
}

function unavailable({ state, servers }: StreamReport): Item {
  if (state === "deleted")
    return itemOf(
      "nats-down",
      "The NATS servers have lost the book's stream.",
      "Keep the nodes' folders, because they have the book. Bring the servers' data back, or stop the nodes, run quorumbook backup FILE --data NODE_FOLDER, and restore that file.",
    );
  const names = servers.length === 0 ? "" : ` (${servers.map(({ name }) => name).join(", ")})`;
  return itemOf(
    "nats-down",
    `This node reaches no quorum of the NATS servers${names}.`,
    "Start the NATS servers that are down, with their data, or repair the network to them.",
  );
}

function ofServer(
  { name, state, wasDamaged, oldVersion }: StreamReport["servers"][number],
  { spare }: StreamReport,
): Item[] {
  const server = `The NATS server ${name}`;
  const cost =
    spare === 0 ? "If another server fails, nobody can bet." : `${spare} more may fail before bets stop.`;
  return [
    state === "dead" &&
      itemOf(
        "nats-server",
        `${server} does not respond. ${cost}`,
        `Start it, or restart it if it is running. If its data are lost, ${REPLACE}.`,
        name,
      ),
    state === "lagging" &&
      itemOf(
        "nats-server",
        `${server} is behind the others. ${cost}`,
        `Check its disk and its network, and restart it. If it still does not catch up, ${REPLACE}.`,
        name,
      ),
    state === "damaged" &&
      itemOf(
        "nats-server",
        `${server} has lost messages of the stream. A server with a new disk could copy that gap.`,
        "Keep the nodes' folders, and replace no server yet. A running node that has the book covers the gap with a snapshot. If this stays, read the nodes' logs.",
        name,
      ),
    wasDamaged === true &&
      itemOf(
        "nats-suspect",
        `${server} had lost messages of the stream. A snapshot has replaced them.`,
        `Check its disk. To replace that, ${REPLACE}.`,
        `${name} disk`,
      ),
    oldVersion !== undefined &&
      itemOf(
        "nats-suspect",
        `${server} has version ${oldVersion}, which can lose acknowledged messages in a crash.`,
        `Upgrade all servers to ${SERVER_VERSION_MIN} or newer, one at a time.`,
        `${name} version`,
      ),
  ].filter((item) => item !== false);
}
