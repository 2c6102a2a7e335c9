// Faults that `--plant` puts into the product, to show that the world finds them.
import type { SourceChange } from "@quorumbook/test-support/programs";

const change = (file: string, pattern: RegExp, replacement: string): SourceChange => ({
  file: `packages/${file}.ts`,
  pattern: pattern.source,
  replacement,
});

export const PLANTED: Readonly<Record<string, readonly SourceChange[]>> = {
  // The product has had each of these.
  "stale-backup": [change("system/src/operator/online/take-snapshot", /\?consistency=linearizable/, "")],
  "no-last-look": [change("system/src/lib/until", /if \(isLast\)/, "if (performance.now() >= deadline)")],
  "halted-backup": [
    change("node-server/src/backup/continuous-backup", /halt === undefined \? role/, "true ? role"),
  ],
  "lost-import-answer": [
    change("sources/src/sync/preview-import", /answer\?\.result === "same" &&/, "false &&"),
  ],
  "feeds-ignore-terms": [change("system/src/feeds/at-leader", /nodeId \? term/, "nodeId ? 1")],
  "feeds-stop-first": [
    change(
      "system/src/feeds/at-leader",
      /if \(term !== undefined\) await takeOver/,
      "await feeds.stop(); $&",
    ),
  ],
  "feeds-end-any-key": [change("system/src/feeds/end-keys", /OWN_FEEDS_KEY, confirm/, "OWN_FEEDS_KEY")],
  "rare-spare-probe": [change("entry-point/src/node-pool", /PROBE_SPARE_MS = \w+/, "PROBE_SPARE_MS = 3_000")],
  "hanging-ping": [change("auth-server/src/routes/operations", /PING_MS_MAX = \w+/, "PING_MS_MAX = 60_000")],
  "early-admission": [
    change("system/src/cluster-machine/join/admit", /=> membersSeenBy\(node\)/, "=> node.members()"),
  ],
  "impatient-command": [change("system/src/control/control-client", /REPORT_MS = \w+/, "REPORT_MS = 2_000")],
  "early-resume-point": [change("client/src/event-stream", /isReplacing = true/, "isReplacing = false")],
  "slow-election": [change("raft-store/src/core/election", /if \(isBehind &&/, "if (false &&")],
  "blind-rollout": [
    change(
      "system/src/cluster-machine/settings/change-settings",
      /firstMachine\(upgraded,/,
      "firstMachine([],",
    ),
    change(
      "system/src/cluster-machine/shared-values/attempts",
      /reason: string\): boolean \{/,
      "$& return false;",
    ),
  ],
  "feeds-give-up": [change("system/src/feeds/run-feeds", /waitsForKey: true/, "waitsForKey: false")],
  "start-without-room": [change("system/src/start/start-command", /await waitForRoom.*/, "")],
  "endless-drain": [change("server-kit/src/drain", /app\.server\.closeAllConnections\(\)/, "undefined")],
  "endless-stop": [change("system/src/processes/part", /isClosed, STOP_GRACE_MS/, "isClosed, Infinity")],
  "endless-start": [change("system/src/supervisor/wait-for-start", /!system\.canFallBack/, "true")],
  "second-minute": [
    change("node-server/src/backup/succession/succession-watch", /return isRecent/, "return false"),
  ],
  "trusted-mirror": [
    change("system/src/cluster-machine/secrets/inherit-keys", /state !== "sealed"/, "false"),
  ],
  "abandoned-join": [change("system/src/cluster-machine/join/join-port", /caller\.destroyed/, "false")],
  "leftover-learner": [
    change("system/src/cluster-machine/join/next-step", /address === own\.address/, "false"),
  ],
  "deaf-restart": [
    change("system/src/cluster-machine/shared-values/keeper", /held\.revision <= revision/, "true"),
  ],
  "leftover-answers": [change("auth-server/src/backup/book-guard", /lacksLeader !== true/, "true")],

  // These are made up.
  "own-digest": [
    change(
      "node-server/src/replication/book/betting-state-machine",
      /index: passed, value: /,
      "$& process.pid + ",
    ),
  ],
  "shown-password": [
    change(
      "system/src/cluster-machine/settings/secret-parts",
      /function withoutSecrets.*/,
      "$& return message;",
    ),
  ],
  "untried-store": [
    change("system/src/cluster-machine/settings/try-settings", /function tryPlace.*/, "$& return;"),
  ],
  "endless-token": [
    change("system/src/cluster-machine/join/admit", /issued\.endsAt <= Date\.now\(\)/, "false"),
  ],
  "unmarked-join": [change("system/src/cluster-machine/join/store-grant", /markJoining\(dataDir\);/, "")],
  "second-book": [
    change("system/src/cluster-machine/join/machine", /function refuseSecondBook.*/, "$& return;"),
  ],
  "accounts-stay": [
    change("system/src/cluster-machine/join/admit", /takesAccounts \? nodeId/, "false ? nodeId"),
  ],
  "forgotten-receipt-keys": [
    change("node-server/src/assembly/create-backup-parts", /origin, keys\(\)\.retiredReceiptKeys/, "origin"),
  ],
  "no-catch-up": [change("system/src/cluster-machine/secrets/catch-up", /if \(own === ""\)/, "if (true)")],
  "blind-restore": [
    change("system/src/operator/backup/take-address", /living !== undefined && !replaces/, "false"),
  ],
  "silent-jobs": [change("system/src/start/report-jobs", /states\.length > 0/, "false")],
  "repeat-with-new-key": [change("client/src/quorumbook-client", /=> send\(key\)/, "=> send(newKey())")],
};
