// Turns what the nodes report into findings, each with its remedy.
import type { FeedView } from "@quorumbook/betting-core";
import { type Item, judgeCertificate, judgeDisk, minuteOf, itemOf, spanOf } from "@quorumbook/server-kit";
import type { MachineReport } from "../../machine/machines.ts";
import { describeJump } from "../../machine/settle-jumps.ts";
import type { LogHalt } from "../../replication/log/log-administration.ts";
import type { ClusterAnswer, NodeAnswer } from "../cluster/schemas.ts";
import { merged } from "./by-machine.ts";
import { judgeHalts } from "./judge-halts.ts";
import { hasJoinedMachines, hasOneLauncher, stepsToReplace } from "./lost-machines.ts";
import { type Leaderless, noLeader } from "./without-leader.ts";

export interface Observed extends Leaderless {
  /** That of the answering node. */
  readonly halt?: LogHalt | undefined;
  /** The entries that the answering node has set aside. */
  readonly setAside?: readonly number[];
  readonly machines: ReadonlyMap<string, MachineReport>;
  readonly feeds: readonly FeedView[];
  readonly now: number;
  /** The time of the book's last entry. */
  readonly bookAt: number;
  /** The book was restored, and has not been compared with its provider yet. */
  readonly holdsPayouts: boolean;
  /** A cashier takes money in and pays it out. */
  readonly hasRealMoney?: boolean;
  /** The book is a club that plays for points. */
  readonly isClub?: boolean;
}

// The alerts for Prometheus have the same bounds.
const LAG_MS_MAX = 10_000;
const OFFSET_MS_MAX = 1_000;
const BOOK_AHEAD_MS_MAX = 60_000;
const BACKUP_AGE_MS_MAX = 120_000;
const ARCHIVE_AGE_MS_MAX = 6 * 3_600_000;
const FEED_LATE_MS_MAX = 300_000;

/** The leader copies new entries every second. A store that hangs reports no error, so only its silence shows. */
const STORE_SILENT_MS_MAX = 8_000;

const SAME_STORE = "Give all nodes the same address: quorumbook settings set BACKUP_URL=ADDRESS";

type Maybe = Item | false;

export function judge(observed: Observed): Item[] {
  const { cluster, machines, feeds, now } = observed;
  return [
    ...judgeHalts(cluster.nodes, observed.halt, observed.setAside),
    ...ofCluster(observed),
    ...cluster.nodes.flatMap((node) => ofMember(node, observed)),
    ...ofDisks(machines),
    ...ofClocks(observed),
    ...ofBackup(observed),
    ...ofPayouts(observed),
    ofAccounts(cluster),
    ...[...machines].flatMap(([nodeId, { certificate }]) =>
      certificate
        ? judgeCertificate(
            nodeId,
            certificate,
            now,
            "Renew it, or its authority's. The node reads new files within a minute. In a joined cluster, run: quorumbook rotate-secrets",
          )
        : [],
    ),
    ...feeds.flatMap((feed) => ofFeed(feed, observed)),
    ...ofSpelling(machines),
  ].filter((finding) => finding !== false);
}

function ofSpelling(machines: Observed["machines"]): Item[] {
  const itemsOf = ({ misspelt = [] }: MachineReport): Item[] =>
    misspelt.map(({ id, text, remedy }) => ({ ...itemOf("setting-misspelt", text, remedy), id }));
  return merged(new Map([...machines].map(([nodeId, report]) => [nodeId, itemsOf(report)])));
}

function silent(nodeId: string, observed: Observed): Item {
  const itemWith = (remedy: string): Item =>
    itemOf("node-silent", `${nodeId} does not respond.`, remedy, nodeId);
  if (hasOneLauncher(observed.members))
    return itemWith(
      `Run quorumbook cluster restart ${nodeId} in the book's folder. If it stops again, quorumbook logs ${nodeId} says why.`,
    );
  const start =
    "Go to its machine, and start it. The command is quorumbook start in the book's folder, unless it has a service. If it does not start, its output says what to do, and so does quorumbook check there. If it runs already, see quorumbook cluster status there, and check the network. If that machine no longer exists,";
  if (!hasJoinedMachines(observed.members))
    return itemWith(`${start} replace its node, as docs/operate/disaster-recovery.md says.`);
  if (observed.cluster.leader === null)
    return itemWith(`${start} restore the quorum first, because quorumbook join --replace needs one.`);
  return { ...itemWith(`${start} replace it by these steps.`), details: stepsToReplace(nodeId) };
}

function ofCluster(observed: Observed): Maybe[] {
  const { leader, nodes } = observed.cluster;
  const digests = Map.groupBy(
    nodes.flatMap(({ reachable, digest }) => (reachable && digest) || []),
    ({ index }) => index,
  );
  return [
    leader === null && noLeader(observed),
    [...digests.values()].some((same) => new Set(same.map(({ value }) => value)).size > 1) &&
      itemOf(
        "digests-differ",
        "Two nodes have different books at one entry.",
        "Stop all betting with quorumbook suspend --all --here --reason TEXT. Then find the node whose digest differs in quorumbook status, and replace it. Keep its folder.",
      ),
    nodes.some(
      ({ objectStore }) => objectStore?.lacksSnapshot === true || (objectStore?.filesMissing ?? 0) > 0,
    ) &&
      itemOf(
        "object-store",
        "The NATS object store lacks files of the book.",
        "Keep all nodes' folders until the nodes have put them back.",
      ),
  ];
}

function ofMember(
  { nodeId, reachable, role, lagMs, filesMissing = 0 }: NodeAnswer,
  observed: Observed,
): Maybe[] {
  if (!reachable) return [silent(nodeId, observed)];
  return [
    (lagMs ?? 0) > LAG_MS_MAX &&
      itemOf(
        "node-lags",
        `${nodeId} is ${spanOf(lagMs ?? 0)} behind the leader.`,
        role === "learner"
          ? "A new member first fetches the whole book, so wait a while. Check its disk and its network if it gets no closer."
          : "Check its disk and its network. It catches up automatically once they work.",
        nodeId,
      ),
    filesMissing > 0 &&
      itemOf(
        "files-missing",
        `${nodeId} lacks ${filesMissing} files of the archive.`,
        "It fetches them from any other node that has them. If that persists, read its log.",
        nodeId,
      ),
  ];
}

/** Nodes that share a machine mostly share its disk, so they get one finding. */
function ofDisks(machines: Observed["machines"]): Item[] {
  const full = [...machines].filter(([nodeId, { freeBytes }]) => judgeDisk(nodeId, freeBytes).length > 0);
  return [...Map.groupBy(full, ([, { machine }]) => machine).values()].flatMap((nodes) =>
    judgeDisk(
      nodes.map(([nodeId]) => nodeId).join(", "),
      Math.min(...nodes.map(([, { freeBytes }]) => freeBytes ?? 0)),
    ),
  );
}

function ofClocks({ machines, now, bookAt }: Observed): Maybe[] {
  const ofNode = ([nodeId, { jumpMs, isInDoubt, wallMs, offsetMs }]: [string, MachineReport]): Maybe => {
    if (isInDoubt)
      return itemOf(
        "clock-jumped",
        `The clock of ${nodeId} has ${describeJump(jumpMs)}, to ${minuteOf(wallMs)}. The node refuses bets and cash-outs.`,
        "If that time is wrong, correct the clock. If it is right, run quorumbook confirm-clock --yes.",
        nodeId,
      );
    const offMs = jumpMs + offsetMs;
    return (
      Math.abs(offMs) > OFFSET_MS_MAX &&
      itemOf(
        "clock-wrong",
        `The clock of ${nodeId} is ${spanOf(offMs)} ${offMs > 0 ? "ahead of" : "behind"} the book's.`,
        "Correct the clock of that machine, and repair its time service.",
        nodeId,
      )
    );
  };
  return [
    ...[...machines].map(ofNode),
    bookAt - now > BOOK_AHEAD_MS_MAX &&
      itemOf(
        "book-ahead",
        `The book's time is ${spanOf(bookAt - now)} ahead of the clocks.`,
        `The book's time never goes back. Keep customers away until the clocks reach ${minuteOf(bookAt)}. If that is too long, the manual has another way.`,
      ),
  ];
}

function ofBackup({ cluster: { leader, nodes }, machines, hasRealMoney }: Observed): Maybe[] {
  const ended = saidBy(nodes, "ended");
  if (ended !== undefined)
    return [
      itemOf(
        "ended",
        ended,
        "Send all customers to the book that has replaced this one. Run quorumbook carry-over BACKUP_URL --key FILE there, and then stop this one.",
      ),
    ];
  if (saidBy(nodes, "trial"))
    return [
      itemOf(
        "trial",
        "This is a trial restore. It has no backup, and pays and mails nothing.",
        "Delete it when you have seen enough.",
      ),
    ];
  const lacking = [...machines].filter(([, { hasBackup }]) => !hasBackup).map(([nodeId]) => nodeId);
  if (lacking.length === machines.size) {
    const remedy =
      "On a server, run quorumbook backup-key backup.key, and keep that file away from the servers. Put the line that it prints, and QUORUMBOOK_BACKUP_URL with a folder on another disk or s3://bucket/prefix, into quorumbook.env on each machine. Then restart them one by one.";
    const note = itemOf("no-backup", "There is no continuous backup.", remedy);
    if (hasRealMoney !== true) return [note];
    if (machines.size === 0 || machines.values().some(({ declinesBackup }) => declinesBackup))
      return [{ ...note, risksMoney: true }];
    const instead = "If you do without one on purpose, set QUORUMBOOK_NO_BACKUP=1 instead.";
    return [
      itemOf(
        "money-unsaved",
        "This book takes real money, and has no continuous backup.",
        `${remedy} ${instead}`,
      ),
    ];
  }
  const { ageMs, failing = false, unsafeMs } = nodes.find(({ nodeId }) => nodeId === leader)?.backup ?? {};
  const old = Object.entries(ageMs ?? {})
    .filter(([part, ms]) => ms > (part === "archive" ? ARCHIVE_AGE_MS_MAX : BACKUP_AGE_MS_MAX))
    .map(([part, ms]) => ` Its copy of the ${part} is ${spanOf(ms)} old.`);
  const signFailure = saidBy(nodes, "signFailure");
  const [gone, elsewhere] = (["gone", "elsewhere"] as const).map((fault) =>
    nodes
      .filter(({ reachable, store }) => reachable && store?.fault === fault)
      .map(({ nodeId }) => nodeId)
      .join(" and "),
  );
  return [
    gone !== "" &&
      itemOf(
        "store-gone",
        `On ${gone}, the backup storage lacks what the book has written there. It gets no copy, and payouts wait.`,
        "Mount the disk that QUORUMBOOK_BACKUP_URL names, or bring the files back there. If they are lost, and no other site runs this book, run quorumbook accept-store on a server.",
      ),
    elsewhere !== "" &&
      itemOf(
        "another-store",
        `On ${elsewhere}, the backup has another address than the one that the book uses. It gets no copy, and payouts wait.`,
        SAME_STORE,
      ),
    lacking.length > 0 &&
      itemOf("backup-partial", `The backup stops while ${lacking.join(" or ")} leads.`, SAME_STORE),
    unsafeMs !== undefined &&
      itemOf(
        "not-yet-safe",
        `Changes to accounts, limits or exclusions of the last ${spanOf(unsafeMs)} are in force, but not yet safe: a restore would undo them.`,
        "Repair the backup. Until it has caught up, write down each revoked API key, erasure, password, role and exclusion.",
      ),
    (failing || old.length > 0) &&
      itemOf(
        "backup-fails",
        `The continuous backup ${failing ? "fails" : "is behind"}.${old.join("")}`,
        `If the database or the backup storage has a problem above, fix that first. Otherwise make sure that the storage at QUORUMBOOK_BACKUP_URL has free space, and that ${leader} can write there and read the accounts. There, quorumbook logs shows the error. The backup then catches up automatically.`,
      ),
    ageMs === undefined &&
      lacking.length === 0 &&
      itemOf(
        "backup-unchecked",
        "No leader has reported on the backup.",
        "Check again once there is a leader.",
      ),
    ageMs !== undefined &&
      ageMs.book > STORE_SILENT_MS_MAX &&
      !failing &&
      old.length === 0 &&
      itemOf(
        "backup-unchecked",
        `The backup storage has not confirmed a full copy for ${spanOf(ageMs.book)}.`,
        "A large copy takes a while. If this persists, make sure that the backup storage responds.",
      ),
    signFailure !== undefined &&
      !failing &&
      itemOf(
        "no-sign-of-life",
        `The book cannot write its heartbeat, so a restore would assume that it is down: ${signFailure}.`,
        "Repair the backup storage. If it limits the versions of an object, let it delete old versions.",
      ),
  ];
}

function ofPayouts({ cluster: { nodes }, holdsPayouts, now }: Observed): Maybe[] {
  const hold = saidBy(nodes, "storeHold");
  const liftedUntil = saidBy(nodes, "holdLiftedUntil") ?? 0;
  return [
    holdsPayouts &&
      itemOf(
        "unreconciled",
        "The book was restored, so all withdrawals wait.",
        "Download your payment provider's statement, and run quorumbook reconcile FILE.",
      ),
    hold !== undefined &&
      (saidBy(nodes, "ended") ?? saidBy(nodes, "trial")) === undefined &&
      itemOf("payouts-held", "The cashier is offered no payout.", hold),
    liftedUntil > now &&
      itemOf(
        "hold-lifted",
        `An admin has lifted the hold on payouts until ${minuteOf(liftedUntil)}.`,
        "Make sure that no other site runs this book until then.",
      ),
  ];
}

function ofAccounts({ nodes }: ClusterAnswer): Maybe {
  const lost = saidBy(nodes, "customersWithoutUser");
  return (
    lost !== undefined &&
    itemOf(
      "accounts-lost",
      `auth-server does not know ${lost} of the book's first customers.`,
      "Check that DATABASE_URL names the right database. If the accounts are lost, run quorumbook restore BACKUP_URL --accounts --key FILE on an empty database, or give each customer their login back with quorumbook recreate-user ID NAME.",
    )
  );
}

/** Returns what the first node that has this field reports. */
function saidBy<Field extends keyof NodeAnswer>(
  nodes: readonly NodeAnswer[],
  field: Field,
): NodeAnswer[Field] | undefined {
  return nodes.find((node) => node.reachable && node[field] !== undefined)?.[field];
}

function ofFeed(
  { name, nextAt, error, waiting, notices = [] }: FeedView,
  { now, isClub }: Observed,
): Maybe[] {
  // An organiser has chosen a service on the page, and knows neither its feed nor the desk.
  const subject = isClub
    ? `The results service ${name.replace(/:(.*)/, " (competition $1)")}`
    : `The feed ${name}`;
  if (nextAt !== undefined && now - nextAt > FEED_LATE_MS_MAX)
    return [
      itemOf(
        "feed-stopped",
        `The feed ${name} was due to report at ${minuteOf(nextAt)}.`,
        "Start its program again. The book's own feeds start with the book, and quorumbook logs feeds says why they stopped. If it is not needed any more, remove it under Markets.",
        name,
      ),
    ];
  return [
    error !== undefined &&
      itemOf(
        "feed-fails",
        `${subject} fails: ${error}`,
        isClub
          ? "The club keeps trying. Under Club, you can enter results yourself, or change the service."
          : "Correct its key or address, or wait until its source is back. It keeps trying, and quorumbook feeds shows its last success.",
        name,
      ),
    notices.length > 0 &&
      itemOf(
        "feed-stale",
        `${subject} says: ${notices.join(" ")}`,
        isClub
          ? "Enter what is missing under Club, or change the service there."
          : "Enter what is missing under Markets, or add a second source.",
        name,
      ),
    waiting.length > 0 &&
      itemOf(
        "feed-waits",
        `Matches of the feed ${name} wait for a person: ${waiting.length}.`,
        "Open each of them from the inbox, and decide it.",
        name,
      ),
  ];
}
