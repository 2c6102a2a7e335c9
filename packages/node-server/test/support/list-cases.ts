// The items of the operator's list that one node in memory can show. test/world/list has the others.
import { once } from "node:events";
import { createServer as createPlainServer, type Server } from "node:http";
import { createServer } from "node:https";
import { BOOK_VERSION, minorUnits, SYSTEM } from "@quorumbook/betting-core";
import { createBackupKey, type Item, keyEndings } from "@quorumbook/server-kit";
import { freePort } from "@quorumbook/test-support";
import { onTestFinished } from "vitest";
import { accountsKeyItems } from "../../src/backup/used-keys.ts";
import type { NodeAnswer } from "../../src/features/cluster/schemas.ts";
import { withStream } from "../../src/features/check/judge-stream.ts";
import type { StreamReport } from "../../src/replication/log/replicated-log.ts";
import { withLostFiles } from "../../src/features/check/lost-files.ts";
import { judge } from "../../src/features/check/judge.ts";
import type { InboxAnswer } from "../../src/features/inbox/contract.ts";
import { tryPage } from "../../src/machine/try-page.ts";
import { HOUR, MatchDay } from "./match-day.ts";
import { type MemoryNodeOptions, startMemoryNode } from "./memory-node.ts";
import { Authority } from "../../../raft-store/test/integration/certificates.ts";

type Mend = () => unknown;

export interface NodeCase {
  /** What the remedy must say. */
  readonly says: RegExp;
  readonly cause: () => Promise<{ list: () => readonly Item[] | Promise<readonly Item[]>; mend: Mend }>;
}

const reason = "The list says so";
const ANN = { as: "ann" };
const CASHIER = { payments: "cashier", welcome: { amount: minorUnits(60_000), stakeFirst: false } } as const;
const FINAL = { state: "final", score: [1, 0] };

function inBook(says: RegExp, options: MemoryNodeOptions, cause: (day: MatchDay) => Promise<Mend>): NodeCase {
  return {
    says,
    async cause() {
      const day = new MatchDay(await startMemoryNode(options));
      onTestFinished(() => day.node.close());
      const list = async () => (await day.admin("GET", "/api/cluster/check")).body["items"] as Item[];
      return { list, mend: await cause(day) };
    },
  };
}

async function inboxOf(day: MatchDay): Promise<InboxAnswer> {
  return (await day.admin("GET", "/api/admin/inbox")).body as InboxAnswer;
}

/** The test plays the feed, whose next report is clean once the cause is gone. */
function ofFeed(says: RegExp, report: object): NodeCase {
  return inBook(says, {}, async (day) => {
    await day.admin("PUT", "/api/feeds/league", report);
    return () => day.admin("PUT", "/api/feeds/league", { nextAt: day.time(HOUR) });
  });
}

function ofStream(says: RegExp, fault: Partial<StreamReport>): NodeCase {
  return {
    says,
    async cause() {
      const sound: StreamReport = { state: "available", spare: 0, servers: [] };
      let stream = { ...sound, ...fault };
      return { list: () => [...withStream([], stream)], mend: () => (stream = sound) };
    },
  };
}

/** These faults need NATS, S3, a large archive or a bug. So the test plays a member's report, and not the repair. */
function ofMember(says: RegExp, fault: Partial<NodeAnswer>): NodeCase {
  const digest = { index: 7, value: "same" };
  const sound = {
    role: "follower",
    reachable: true,
    lastIndex: 7,
    commitIndex: 7,
    appliedIndex: 7,
    lagMs: 0,
    digest,
  } as const;
  const machine = {
    machine: "one",
    wallMs: 0,
    jumpMs: 0,
    isInDoubt: false,
    offsetMs: 0,
    freeBytes: null,
    hasBackup: true,
  };
  const rest = { machines: new Map([["a", machine]]), feeds: [], now: 0, bookAt: 0, holdsPayouts: false };
  return {
    says,
    async cause() {
      const nodes: NodeAnswer[] = [
        { ...sound, nodeId: "a" },
        { ...sound, nodeId: "b", ...fault },
      ];
      return {
        list: () => judge({ ...rest, cluster: { nodeId: "a", leader: "a", term: 1, nodes } }),
        mend: () => (nodes[1] = { ...sound, nodeId: "b" }),
      };
    },
  };
}

/** Its `mend` starts the server. */
async function stoppedPage(protocol: string, server: Server) {
  const port = await freePort();
  const page = { url: new URL(`${protocol}://127.0.0.1:${port}`), caddyHost: undefined };
  server.on("request", (_, answer) => answer.end());
  onTestFinished(() => void server.close());
  return {
    list: () => tryPage(page, Date.now(), 60_000),
    mend: () => once(server.listen(port, "127.0.0.1"), "listening"),
  };
}

const oldBook = inBook(
  /raise-version/,
  { version: BOOK_VERSION - 1, postToAuth: async () => ({ bookVersionMax: BOOK_VERSION, userIds: [] }) },
  async (day) => {
    // A node that listens has heard from auth-server, which the week waits for.
    await day.node.port();
    await day.node.node.services.upgrade.job.run(new AbortController().signal);
    return () => day.admin("POST", "/api/cluster/version", { version: BOOK_VERSION });
  },
);

export const NODE_CASES = {
  // Only separate programs have two settings, so the test plays what auth-server says of its copy.
  "two-backup-keys": {
    says: /same QUORUMBOOK_BACKUP_KEY/,
    async cause() {
      const { publicKey } = await createBackupKey();
      let ofAccounts = keyEndings([(await createBackupKey()).publicKey]);
      return {
        list: () => accountsKeyItems([publicKey], ofAccounts),
        mend: () => (ofAccounts = keyEndings([publicKey])),
      };
    },
  },
  approvals: inBook(/Approve/, { secondPerson: ["bankroll"] }, async (day) => {
    await day.node.post("/api/admin/bankroll", { amount: 100, reason }, { as: "bob", role: "admin" });
    const { path, body, approval = "" } = (await inboxOf(day)).approvals[0]!;
    return () => day.node.post(path, body, { as: "admin", headers: { "book-approval": approval } });
  }),
  "late-bets": inBook(/let them stand/, {}, async (day) => {
    const { path, result, fixtureId } = await day.open({ inPlay: true });
    await day.kickOff(path);
    const goalTimes = [{ side: 1, fellAt: day.time() }];
    await day.pass(60_000);
    await day.bet("ann", result);
    await day.pass(60_000);
    await day.admin("PUT", `${path}/live`, { phase: "firstHalf", minute: 2, score: [1, 0], goalTimes });
    const until = (await inboxOf(day)).lateBets[0]?.until;
    return () => day.admin("POST", `/api/admin/fixtures/${fixtureId}/pass-late-bets`, { until });
  }),
  reviews: inBook(/Review/, { rules: { ...CASHIER, reviewProfit: {} } }, async (day) => {
    await day.node.post("/api/withdrawals", { amount: 50_001 }, ANN);
    return () =>
      day.admin("POST", "/api/admin/reviews/approve", { reviews: [{ paymentId: 1, profit: 50_001 }] });
  }),
  gains: inBook(/Review/, { rules: { reviewGains: true } }, async (day) => {
    const { result } = await day.open({ markets: [{ type: "bothScore", pricing: { odds: [6, 1.1] } }] });
    await day.bet("ann", result, "opt1", 10_000);
    await day.admin("PUT", `/api/games/${result}/prices`, { odds: [1.9, 1.9] });
    await day.admin("POST", `/api/games/${result}/close`, {});
    await day.admin("POST", `/api/games/${result}/settle`, { winner: "opt1" });
    const upTo = (await inboxOf(day)).gains?.[0]?.upTo;
    return () => day.admin("POST", "/api/admin/gains/approve", { userIds: ["ann"], upTo });
  }),
  "failed-deposits": inBook(/Take them back/, { rules: CASHIER }, async (day) => {
    const deposit = { userId: "ann", kind: "deposit", amount: 700, reference: "py_1" };
    await day.node.get("/api/balance", ANN);
    await day.admin("POST", "/api/admin/payments", deposit);
    await day.admin("POST", "/api/admin/payments/report", { ...deposit, status: "failed" });
    return () => day.admin("POST", "/api/admin/payments/1/decide-failure", { takeBack: true, reason });
  }),
  "pay-back": inBook(/Pay them back/, { rules: CASHIER }, async (day) => {
    await day.node.post("/api/deposits", { amount: 700 }, ANN);
    await day.admin("POST", "/api/admin/users/ann/break", { until: day.time(48 * HOUR), reason });
    await day.admin("POST", "/api/admin/payments/1/confirm", { reference: "in 1" });
    const back = { userId: "ann", kind: "withdrawal", amount: 700, reference: "out 1" };
    return () => day.admin("POST", "/api/admin/payments", back);
  }),
  payments: inBook(/Confirm/, { rules: CASHIER }, async (day) => {
    await day.node.post("/api/deposits", { amount: 700 }, ANN);
    return () => day.admin("POST", "/api/admin/payments/1/confirm", { reference: "till 1" });
  }),
  proposals: inBook(/Decide/, {}, async (day) => {
    const { path, fixtureId } = await day.open();
    await day.pass(3 * HOUR);
    const proposals = [{ kind: "result", fixtureId, reason, since: day.time(), facts: FINAL }];
    await day.admin("PUT", "/api/feeds/league", { proposals });
    return () => day.admin("POST", `${path}/facts`, { facts: FINAL });
  }),
  results: inBook(/Enter their results/, {}, async (day) => {
    const { path, result } = await day.open();
    await day.bet("ann", result);
    await day.pass(7 * HOUR + 1);
    return () => day.admin("POST", `${path}/facts`, { facts: FINAL });
  }),
  "emergency-stop": inBook(/resume --all/, {}, async (day) => {
    await day.open();
    await day.node.node.services.emergencyStop.pull(reason);
    const seenIndex = Number((await day.admin("GET", "/api/fixtures")).headers["book-index"]);
    return () => day.admin("POST", "/api/admin/emergency-stop/end", { seenIndex });
  }),
  "all-suspended": inBook(/resume --all/, {}, async (day) => {
    const { path } = await day.open();
    await day.admin("POST", `${path}/suspend`, { reason });
    return () => day.admin("POST", `${path}/resume`, {});
  }),
  unverified: inBook(
    /Verify/,
    { rules: { ...CASHIER, verifiedOnly: true }, listedUsers: { staff: ["admin"] } },
    async (day) => {
      await day.node.get("/api/balance", ANN);
      return () => day.admin("PUT", "/api/admin/users/ann/terms", { verified: true, reason });
    },
  ),
  "ambiguous-zone": inBook(
    /Name your place/,
    { rules: { timeZone: "BST" } },
    async (day) => () => day.admin("PUT", "/api/admin/rules", { timeZone: "Europe/London", reason }),
  ),
  "new-season": inBook(/Start season 2/, { rules: { payments: "none", table: true } }, async (day) => {
    const { path } = await day.open({ competition: "League 2026" });
    await day.pass(3 * HOUR);
    await day.admin("POST", `${path}/facts`, { facts: FINAL });
    await day.open({ competition: "League 2027", startsAt: day.time(2_000 * HOUR) });
    return () => day.admin("POST", "/api/admin/seasons", { season: 2 });
  }),
  "default-bankroll": inBook(
    /add the rest/,
    { rules: CASHIER },
    async (day) => () => day.admin("POST", "/api/admin/bankroll", { amount: 100, reason }),
  ),
  "older-version": oldBook,
  "outdated-book": inBook(/raise-version 9/, { version: 5 }, async (day) => async () => {
    for (const version of [8, 9]) {
      await day.admin("POST", "/api/cluster/version", { version });
      await day.node.catchUp();
    }
    await day.node.catchUp();
  }),
  "money-differs": inBook(/If not, release the payouts/, { rules: CASHIER }, async (day) => {
    await day.node.get("/api/balance", ANN);
    await day.node.log.submit({ type: "stopPayouts", actor: SYSTEM, reason: "one node has miscounted" });
    const id = (await inboxOf(day)).freezes?.[0]?.id;
    return () => day.admin("POST", `/api/admin/freezes/${id}/unfreeze`, { reason });
  }),
  "feed-stopped": ofFeed(/Start its program/, { nextAt: "2026-11-22T11:00:00Z" }),
  "feed-fails": ofFeed(/wait until its source is back/, { error: "the source answers 503" }),
  "feed-stale": ofFeed(/Enter what is missing/, { notices: ["Three results are overdue."] }),
  "feed-waits": ofFeed(/decide it/, { waiting: [{ ref: "1", name: "North v South", reason }] }),
  "digests-differ": ofMember(/replace it/, { digest: { index: 7, value: "other" } }),
  "nats-down": ofStream(/Start the NATS servers/, { state: "unavailable" }),
  "nats-server": ofStream(/Start it/, { servers: [{ name: "nats1", state: "dead" }] }),
  "nats-suspect": ofStream(/2\.10\.27/, {
    servers: [{ name: "nats1", state: "leader", oldVersion: "2.10.22" }],
  }),
  "object-store": ofMember(/put them back/, {
    objectStore: { lacksSnapshot: true, filesMissing: 0, cutFails: false },
  }),
  // The test plays the node's report, because a real loss needs an archive on disk.
  "files-lost": {
    says: /Copy them from a backup.*--key FILE --data copy --trial --no-start/,
    async cause() {
      const nodes = ["a", "b"].map((nodeId) => ({ nodeId, reachable: true, filesMissing: 1 }));
      return {
        list: () => withLostFiles([], { nodes } as never, ["00000001.segment"]),
        mend: () => (nodes[1]!.filesMissing = 0),
      };
    },
  },
  "files-missing": ofMember(/fetches them/, { filesMissing: 2 }),
  "no-sign-of-life": ofMember(/delete old versions/, { signFailure: "MaxVersionsExceeded" }),
  "no-page": { says: /restart the book/, cause: () => stoppedPage("http", createPlainServer()) },
  "no-certificate": {
    says: /must be open/,
    cause: () => stoppedPage("https", createServer(new Authority().issue("localhost"))),
  },
  "certificate-ends": {
    says: /renew it/,
    async cause() {
      const authority = new Authority();
      const server = createServer(authority.issueUntil(Date.now() + 300_000, "localhost"));
      const { list, mend: start } = await stoppedPage("https", server);
      await start();
      return { list, mend: () => server.setSecureContext(authority.issue("localhost")) };
    },
  },
} satisfies Record<string, NodeCase>;
