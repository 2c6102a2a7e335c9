import type { Cluster } from "@quorumbook/client";
import { fitHelp } from "../../lib/help/fit-help.ts";
import { fittedTable } from "../../lib/table.ts";

/** The cluster as a table, and one sentence on its health. */
export function formatCluster(view: Cluster, addresses: ReadonlyMap<string, string> = new Map()): string {
  return `${tableOf(view, addresses)}\n\n${[...versionLines(view), ...archiveLines(view), ...streamLines(view), ...backupLines(view), ...accountsLines(view), ...standingLines(view), healthOf(view)].map(fitted).join("\n")}\n`;
}

/** Only a leader reports on the backup, and the last report of a new one is still that of a follower. */
export function formatAfterTransfer(view: Cluster): string {
  return `${tableOf(view, new Map())}\n\n${fitted(healthOf(view))}\n`;
}

/** A pipe has no width, so a script gets each line whole. */
function fitted(line: string): string {
  return fitHelp(line, process.stdout.columns || Infinity);
}

function tableOf(view: Cluster, addresses: ReadonlyMap<string, string>): string {
  const rows = view.nodes.map((node) => [
    node.nodeId,
    node.role,
    node.reachable ? "yes" : "no",
    shown(node.lastIndex),
    shown(node.commitIndex),
    shown(node.appliedIndex),
    node.lagMs === null ? "–" : `${node.lagMs} ms`,
    node.digest === null ? "–" : `${node.digest.value} at ${node.digest.index}`,
    node.release ?? "–",
    ...(addresses.size > 0 ? [addresses.get(node.nodeId) ?? "–"] : []),
  ]);
  const head = ["node", "role", "reachable", "last", "commit", "applied", "lag", "digest", "release"];
  if (addresses.size > 0) head.push("address");
  return fittedTable([head, ...rows]);
}

function versionLines({ bookVersion, upgrade }: Cluster): string[] {
  if (bookVersion === undefined) return [];
  return [upgrade?.text.replace(/^The/, "the").replace(/\.$/, "") ?? `the book is at version ${bookVersion}`];
}

function archiveLines({ nodes, archiveFiles = 0 }: Cluster): string[] {
  if (archiveFiles === 0) return [];
  const lacking = nodes
    .filter((node) => node.reachable && !hasArchive(node))
    .map(({ nodeId, filesMissing }) =>
      filesMissing === undefined
        ? `; ${nodeId} has not counted its files yet`
        : `; ${nodeId} lacks ${filesMissing} of ${archiveFiles} files`,
    );
  return [`whole copies of the archive: ${nodes.filter(hasArchive).length}${lacking.join("")}`];
}

function streamLines({ nodes, stream }: Cluster): string[] {
  const stores = nodes.flatMap(({ reachable, objectStore }) => (reachable && objectStore) || []);
  const filesMissing = Math.max(0, ...stores.map((store) => store.filesMissing));
  return [
    stream?.state === "available" &&
      `NATS servers: ${stream.servers.map(({ name, state }) => `${name} ${state}`).join(", ")}; ${stream.spare === 0 ? "no further one" : `${stream.spare} more`} may be lost`,
    nodes.some(({ streamUncut }) => streamUncut) &&
      "the NATS stream is from release 0.1.0 and only grows: move the book to a new one, as docs/operate/nats.md says",
    stores.some(({ lacksSnapshot }) => lacksSnapshot) &&
      "the NATS object store lacks the snapshot: keep all nodes' folders until the leader has replaced it",
    filesMissing > 0 &&
      `the NATS object store lacks ${filesMissing} files of the archive: keep all nodes' folders until they are back`,
    ...nodes.map(
      ({ nodeId, reachable, objectStore }) =>
        reachable &&
        objectStore?.cutFails === true &&
        `the NATS stream is not cut: read the log of ${nodeId}`,
    ),
  ].filter((line) => line !== false);
}

function backupLines({ leader, nodes }: Cluster): string[] {
  const { backup, bookVersionMax } = nodes.find(({ nodeId }) => nodeId === leader) ?? {};
  if (backup === undefined) return bookVersionMax === undefined ? [] : ["there is no continuous backup"];
  const ages = Object.entries(backup.ageMs).map(([part, ms]) => `${part} ${Math.round(ms / 1000)} s`);
  return [
    `age of the continuous backup: ${ages.join(", ")}${backup.failing ? `; it fails: read the log of ${leader}` : ""}`,
  ];
}

function accountsLines({ accountsOnOneMachine }: Cluster): string[] {
  return accountsOnOneMachine
    ? ["the accounts live on one machine, and nobody can log in while it is down: see DATABASE_URL"]
    : [];
}

function standingLines({ nodes }: Cluster): string[] {
  const lines = nodes.flatMap(({ reachable, ended, storeHold, trial }) =>
    reachable ? (ended ?? storeHold ?? (trial && "This is a trial restore.") ?? []) : [],
  );
  return [...new Set(lines)];
}

function hasArchive({ reachable, filesMissing }: Cluster["nodes"][number]): boolean {
  return reachable && filesMissing === 0;
}

function shown(index: number | null): string {
  return index === null ? "–" : String(index);
}

function healthOf({
  stream,
  leader,
  term,
  nodes,
  archiveFiles = 0,
  nodeId = "the responding node",
}: Cluster): string {
  const seen = `as ${nodeId} sees it`;
  if (stream !== undefined && stream.state !== "available")
    return `the NATS stream is ${stream.state}, ${seen}: nothing can be written at the moment`;
  if (leader === null) return `no leader in term ${term}, ${seen}: nothing can be written at the moment`;
  if (nodes.some(({ objectStore }) => objectStore !== undefined)) {
    const running = nodes.filter(({ reachable }) => reachable).length;
    return `${leader} leads term ${term}; ${running} of ${nodes.length} nodes reachable: on NATS, one is enough (${seen})`;
  }
  const voters = nodes.filter(({ role }) => role !== "learner");
  const up = voters.filter(({ reachable }) => reachable).length;
  // A node that may be lost for the vote may still have the only copy of old bets.
  const copies = archiveFiles === 0 ? up : nodes.filter(hasArchive).length;
  const spare = Math.min(up - (Math.floor(voters.length / 2) + 1), Math.max(0, copies - 1));
  const margin =
    spare < 0
      ? "there is no quorum"
      : spare === 0
        ? "no further voter may be lost"
        : `${spare} more may be lost`;
  return `${leader} leads term ${term}; ${up} of ${voters.length} voters reachable: ${margin} (${seen})`;
}
