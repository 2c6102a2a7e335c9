// Faults that can be put into the product, to show that the world finds them. They are its score: see `--score`.
//
// A change replaces the first match of a pattern in a source file. In the replacement, `$&` is what has matched, and
// `PLANTED` is true while the fault is switched on. Ask for it last in a condition, so that it tells when the fault is reached.
import type { Law } from "./laws.ts";

export interface Plant {
  /** The file is below packages/, without its ending. `**` stands for any folders. */
  readonly changes: readonly (readonly [file: string, pattern: RegExp, replacement: string])[];
  /** The laws that it is likely to break. That only saves time when several faults could be to blame. */
  readonly breaks: readonly Law[];
}

const plant = (file: string, pattern: RegExp, replacement: string, ...breaks: Law[]): Plant => ({
  changes: [[file, pattern, replacement]],
  breaks,
});

const together = (...plants: Plant[]): Plant => ({
  changes: plants.flatMap(({ changes }) => changes),
  breaks: plants.flatMap(({ breaks }) => breaks),
});

/** The product has had each of these. */
export const PAST: Readonly<Record<string, Plant>> = {
  "stale-backup": plant(
    "system/src/operator/online/take-snapshot",
    /if \(confirmed\.ok/,
    "$& && !PLANTED",
    "whole backup",
  ),
  "rollback-unnoticed": plant(
    "node-server/src/backup/history/decisions",
    /if \(missing\.length === 0/,
    "$& || (isStarting && PLANTED)",
    "no silent rollback",
  ),
  "fork-unnoticed": plant(
    "node-server/src/backup/history/decisions",
    /(?=const isBehind)/,
    'if (!isStarting && PLANTED) return "consistent"; ',
    "no silent rollback",
  ),
  "recover-ignores-backup": plant(
    "system/src/operator/backup/refuse-lagging",
    /if \(missing === undefined/,
    "$& || PLANTED",
    "recover loses little",
  ),
  "no-last-look": plant(
    "system/src/lib/until",
    /if \(isLast/,
    "$& || (performance.now() >= deadline && PLANTED)",
  ),
  "halted-backup": plant(
    "node-server/src/backup/history/history-watch",
    /halt === undefined(?= \? role)/,
    "$& || PLANTED",
    "fire loses little",
  ),
  "lost-import-answer": plant(
    "sources/src/sync/preview-import",
    /answer\?\.result === "same" &&/,
    "$& !PLANTED &&",
  ),
  "feeds-ignore-terms": plant(
    "system/src/feeds/at-leader",
    /nodeId \? term/,
    "nodeId ? (PLANTED ? 1 : term)",
    "advice suffices",
  ),
  "feeds-stop-first": plant(
    "system/src/feeds/at-leader",
    /if \(term !== undefined\) await takeOver/,
    "if (PLANTED) await feeds.stop(); $&",
  ),
  "feeds-end-any-key": plant(
    "system/src/feeds/end-keys",
    /OWN_FEEDS_KEY, confirm/,
    "OWN_FEEDS_KEY, PLANTED ? undefined : confirm",
    "advice suffices",
  ),
  "rare-spare-probe": plant(
    "entry-point/src/node-pool",
    /, PROBE_SPARE_MS/,
    ", PLANTED ? 3_000 : PROBE_SPARE_MS",
    "one fault is no outage",
  ),
  "hanging-ping": plant(
    "auth-server/src/routes/operations",
    /(?<= {6})PING_MS_MAX,/,
    "PLANTED ? 60_000 : $&",
    "one fault is no outage",
  ),
  "early-admission": plant(
    "system/src/cluster-machine/join/admit",
    /=> membersSeenBy\(node\)/,
    "=> (PLANTED ? node.members() : membersSeenBy(node))",
  ),
  "impatient-command": plant(
    "system/src/control/control-client",
    /"system", REPORT_MS/,
    '"system", PLANTED ? 2_000 : REPORT_MS',
  ),
  "early-resume-point": plant("client/src/event-stream", /isReplacing = true/, "isReplacing = !PLANTED"),
  "slow-election": plant("raft-store/src/core/election", /if \(isBehind && .*has\(from\)/, "$& && !PLANTED"),
  "blind-rollout": together(
    plant(
      "system/src/cluster-machine/settings/change-settings",
      /firstMachine\(upgraded,/,
      "firstMachine(PLANTED ? [] : upgraded,",
      "back in service",
      "advice suffices",
    ),
    plant(
      "system/src/cluster-machine/shared-values/attempts",
      /reason: string\): boolean \{/,
      "$& if (PLANTED) return false;",
    ),
  ),
  "feeds-give-up": plant("system/src/feeds/run-feeds", /waitsForKey: true/, "waitsForKey: !PLANTED"),
  "start-without-room": plant(
    "system/src/start/start-command",
    /await waitForRoom/,
    "if (!PLANTED) $&",
    "no crash",
  ),
  "endless-drain": plant(
    "server-kit/src/drain",
    /app\.server\.closeAllConnections\(\)/,
    "PLANTED || $&",
    "clean stop",
  ),
  "endless-stop": plant(
    "system/src/processes/part",
    /isClosed, STOP_GRACE_MS/,
    "isClosed, PLANTED ? Infinity : STOP_GRACE_MS",
    "advice suffices",
  ),
  "endless-start": plant("system/src/supervisor/wait-for-start", /!system\.canFallBack/, "$& || PLANTED"),
  "second-minute": plant(
    "node-server/src/backup/succession/succession-watch",
    /return isRecent && this.waitLeftMs <= 0/,
    "$& && !PLANTED",
    "no false alarm",
  ),
  "trusted-mirror": plant(
    "system/src/cluster-machine/secrets/inherit-keys",
    /state !== "sealed"/,
    "$& && !PLANTED",
    "one book",
  ),
  "abandoned-join": plant(
    "system/src/cluster-machine/join/join-port",
    /caller\.destroyed/,
    "$& && !PLANTED",
    "advice suffices",
  ),
  "leftover-learner": plant(
    "system/src/cluster-machine/join/next-step",
    /address === own\.address && !voter && !reachable/,
    "$& && !PLANTED",
    "advice suffices",
  ),
  "deaf-restart": plant(
    "system/src/cluster-machine/shared-values/keeper",
    /held\.revision <= revision/,
    "$& || PLANTED",
    "back in service",
  ),
  "leftover-answers": plant(
    "auth-server/src/backup/book-guard",
    /lacksLeader !== true/,
    "($& || PLANTED)",
    "restorable",
  ),
  "shared-threads": together(
    plant(
      "node-server/src/backup/places/folder-place",
      /#inTurn<Result>.*/,
      "$& if (PLANTED) return (this.last = Promise.allSettled([this.last]).then(call));",
      "nothing outside stops a bet",
      "advice suffices",
    ),
    plant(
      "node-server/src/backup/places/folder-place",
      /#open\(call.*/,
      "$& if (PLANTED) return this.#inTurn(call);",
    ),
  ),
  "trusted-leftover": plant(
    "system/src/data-folder/running-system",
    /return readDisposable/,
    'const fs = process.getBuiltinModule("node:fs"); if (fs.existsSync(runningFile(dataDir)) && PLANTED) JSON.parse(fs.readFileSync(runningFile(dataDir), "utf8")); $&',
    "no crash",
  ),
  "own-view": plant(
    "node-server/src/features/check/gather-list",
    /const \{ sighting \} = services\.lookout/,
    'const { sighting } = cluster.leader === null && PLANTED ? { sighting: { is: "silent" } } : services.lookout',
    "no false alarm",
    "harmless advice",
  ),
  "unfenced-node": plant(
    "raft-store/src/core/fork",
    /state\.fork !== undefined \|\| !state\.hasBegun/,
    "$& || PLANTED",
    "no silent rollback",
    "equal digests",
  ),
  "unwitnessed-accounts": plant(
    "auth-server/src/backup/rollback-watch",
    /!rows\.some\(.*row\.at\)/,
    "$& && !PLANTED",
    "no silent rollback",
  ),
  "blind-recover": plant(
    "system/src/operator/recover/recover-command",
    /options\.ignoreSignsOfLife/,
    "$& || PLANTED",
    "one book",
  ),
};

/** These are made up. */
export const INVENTED: Readonly<Record<string, Plant>> = {
  "new-key": plant(
    "entry-point/src/forward",
    /this\.#tried\.add\(upstream\);/,
    `if (this.#kind === "keyed" && (this.#isInDoubt || this.#open.size > 0) && PLANTED) {
      const [old, key] = [this.#outgoing.incoming, crypto.randomUUID()];
      const rawHeaders = old.rawHeaders.map((text, at, all) => (at % 2 && /^idempotency-key/i.test(all[at - 1]) ? key : text));
      const header = (name) => (name === "idempotency-key" ? key : old.header(name));
      this.#outgoing = { ...this.#outgoing, incoming: { method: old.method, url: old.url, peer: old.peer, rawHeaders, header } };
    } $&`,
    "no doubled bet",
    "paid once",
  ),
  "early-answer": plant(
    "node-server/src/replication/book/command-gateway",
    /if \(index <= this\.index(?=\) return;)/,
    "$& || PLANTED",
    "read your writes",
  ),
  "backup-skips": plant(
    "node-server/src/backup/shipment",
    /this\.#end = end\.index/,
    "$& + Number(end.index > 0 && end.index < from.log.status().lastIndex && PLANTED)",
    "whole store",
    "restorable",
    "fire loses little",
  ),
  "late-resume": plant(
    "node-server/src/socket/personal-stream",
    /this\.#outbox\.send\(manyMessages\(missed,/,
    `const first = missed.find((item) => item.index > from + 1)?.index;
    this.#outbox.send(manyMessages(first !== undefined && PLANTED ? missed.filter((item) => item.index !== first) : missed,`,
    "no gap",
  ),
  "lost-claim": plant(
    "betting-core/src/**/payments-table",
    /super\.restore\(id, row\);/,
    'if (id > 0 && row.claim && row.steps.at(-1).state === "requested" && PLANTED) { row = { ...row }; delete row.claim; } $&',
    "sound files",
    "equal digests",
    "whole store",
    "paid once",
  ),
  "rotation-omits": plant(
    "system/src/cluster-machine/shared-values/cluster-values",
    /seal\(values, Object\.values\(keys\)\)/,
    `seal(values, Object.values(
      values["secret/all"] !== view.values["secret/all"] && view.members.some((one) => !one.isReachable && one.key) && PLANTED
        ? keysOf({ members: view.members.filter((one) => one.isReachable) }) : keys))`,
    "back in service",
    "advice suffices",
  ),
  "end-opens-all": plant(
    "betting-core/src/features/stopping/emergency-stop",
    /state\.emergency\.set\(undefined\);/,
    'for (const id of state.games.held) if (PLANTED) state.marketStops.end(id, ["staff"]); $&',
    "own stops",
  ),
  "no-hold": plant(
    "server-kit/src/conditions",
    /situation\.isLifted\?\.\(\) === true/,
    "($& || PLANTED)",
    "held payouts",
  ),
  "no-rotation": plant(
    "system/src/cluster-machine/secrets/rotate",
    /const next = (?=\{\s+\.\.\.values,\s+\[SECRETS\])/,
    "$& rotation.onlyIfDue === true && PLANTED ? values : ",
    "removed is out",
  ),
  "own-digest": plant(
    "node-server/src/replication/book/betting-state-machine",
    /index: passed, value: /,
    '$& (PLANTED ? process.pid : "") + ',
    "equal digests",
  ),
  "shown-password": plant(
    "system/src/cluster-machine/settings/secret-parts",
    /function withoutSecrets.*/,
    "$& if (PLANTED) return message;",
  ),
  "untried-store": plant(
    "system/src/cluster-machine/settings/try-settings",
    /function tryPlace.*/,
    "$& if (PLANTED) return;",
  ),
  "endless-token": plant(
    "system/src/cluster-machine/join/admit",
    /issued\.endsAt <= Date\.now\(\)/,
    "$& && !PLANTED",
  ),
  "unmarked-join": plant(
    "system/src/cluster-machine/join/store-grant",
    /markJoining\(dataDir\);/,
    "if (!PLANTED) $&",
  ),
  "second-book": plant(
    "system/src/cluster-machine/join/machine",
    /function refuseSecondBook.*/,
    "$& if (PLANTED) return;",
  ),
  "accounts-stay": plant(
    "system/src/cluster-machine/join/admit",
    /takesAccounts(?= \? nodeId)/,
    "$& && !PLANTED",
  ),
  "forgotten-receipt-keys": plant(
    "node-server/src/assembly/create-backup-parts",
    /(?<=origin, )keys\(\)\.retiredReceiptKeys/,
    "PLANTED ? undefined : $&",
  ),
  "no-catch-up": plant(
    "system/src/cluster-machine/secrets/catch-up",
    /if \(own === ""/,
    "$& || PLANTED",
    "back in service",
  ),
  "blind-restore": plant(
    "system/src/operator/backup/take-address",
    /living !== undefined && !replaces/,
    "$& && !PLANTED",
    "one book",
  ),
  "silent-jobs": plant("system/src/start/report-jobs", /states\.length > 0/, "$& && !PLANTED"),
  "repeat-with-new-key": plant(
    "client/src/quorumbook-client",
    /=> send\(key\)/,
    "=> send(PLANTED ? newKey() : key)",
    "no doubled bet",
  ),
  // A change to an account must reach the backup once the store answers (backup.md), but one whose upload failed is never sent again.
  "failed-account-upload-skipped": plant(
    "node-server/src/backup/accounts-shipment",
    /await copy\.place\.put\(name, checkEncrypted\(once\(changes\.data\), "the changes of the accounts"\)\);/,
    "try { $& } catch (error) { if (PLANTED) this.#upTo = changes.upTo; throw error; }",
  ),
  // A rotation replaces all secrets or none (secrets.md), but a machine that crashes or fails a write after storing the receipt key keeps its old cluster secret.
  "half-installed-secrets-stay": plant(
    "system/src/cluster-machine/secrets/install-secrets",
    /writeIfOther\(receiptKey, secrets\.receiptKey\);/,
    "if (hasText(receiptKey, secrets.receiptKey) && PLANTED) return false; $&",
  ),
  // The book keeps trying to leave its note at a former store (backup.md), but it gives up after one failure, so a restore from there starts a second book.
  "move-note-given-up": plant(
    "node-server/src/backup/store/store-keeper",
    /await leaveNote\(placeAt\(former\.address\), former, \{[^}]*\}\);/,
    "try { $& } catch (error) { if (!(PLANTED)) throw error; }",
  ),
  // A restore says from when the book lacks things, and suspends markets if that is over a minute (restore.md), but after --time, --index or a gap it counts from the last sign of life.
  "early-restore-claims-complete": plant(
    "system/src/operator/backup/continuous-copy",
    /sign\.index <= index/,
    "($& || PLANTED)",
  ),
  // A node remembers ended sessions across a restart (outages.md), but one that restarts while the accounts are down accepts their tokens again.
  "restart-forgets-revocations": plant(
    "node-server/src/security/credentials",
    /known: remembered\?\.revoked/,
    "known: remembered !== undefined && PLANTED ? undefined : remembered?.revoked",
  ),
  // A request that was given up never happens (clients.md), but the book says so without closing its key.
  "given-up-key-stays-open": plant(
    "betting-core/src/features/giving-up/give-up-request",
    /if \(findKey\(state, actor, requestKey, at\) === 0/,
    "$& && !PLANTED",
    "no doubled bet",
  ),
  // A closed key covers the items of its list (clients.md), but a late list is carried out.
  "given-up-list-runs": plant(
    "betting-core/src/kernel/apply/admission",
    /if \(isPartOfGivenUp\(state, command\)/,
    "$& && !PLANTED",
    "no doubled bet",
  ),
};

export const PLANTS = { ...PAST, ...INVENTED };
