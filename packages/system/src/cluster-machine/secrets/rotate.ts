// A rotation is one change of the cluster's values. So it happens or it does not, whatever is interrupted.
//
// A machine switches when it reads that entry, and never trusts two authorities. Its open connections last a few more
// seconds, so that the others can read the entry too. There are no phases to resume, and no revocation list. A machine
// that misses those seconds, or is halted, is locked out. It fetches the encrypted entry outside Raft, from a member
// that proves its identity.
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  nextReceiptKeyFile,
  originOf,
  receiptKeyFile,
  receiptKeyFor,
} from "@quorumbook/node-server/operations";
import type { ClusterValues } from "../shared-values/cluster-values.ts";
import { createAuthority } from "../join/certificates.ts";
import { readMachine } from "../join/machine.ts";
import { readMarker, RECEIPT_KEY_FILE } from "../../data-folder/data-folder.ts";
import { CommandError } from "../../lib/command-error.ts";
import { noteDeparture } from "./join-secret.ts";
import { departed, HOLDERS, holdersIn, SECRETS, type Secrets, secretsIn, withHolders } from "./secrets.ts";

export interface Rotation {
  /** The running book's QUORUMBOOK_RECEIPT_KEY. */
  readonly receiptKeyPath: string | undefined;
  /** Their sessions end, and all old signing keys with them. */
  readonly logsOut?: "staff" | "all" | undefined;
  /** Nothing happens if another machine has shut the departed ones out meanwhile. */
  readonly onlyIfDue?: boolean;
}

/** The database may be down for so many rotations. */
const KEYS_SECRETS_KEPT = 16;
const FORMER_HOLDERS_KEPT = 16;

/** @returns the revision that has the new secrets. @throws CommandError */
export function rotate(cluster: ClusterValues, rotation: Rotation): Promise<number> {
  const { dataDir } = cluster;
  return cluster.change(async (values, { members, isTakingOver }) => {
    const gone = departed(values, members);
    if (gone.length === 0 && rotation.onlyIfDue === true) return values;
    if (isTakingOver === true)
      throw new CommandError(
        "this book has not yet taken over the address of its backup, and needs its present key for that. Check that the backup storage accepts writes, and try again",
      );
    const keyless = members.find(({ key }) => key === undefined);
    if (keyless !== undefined && gone.length === 0 && rotation.logsOut !== "staff")
      throw new CommandError(
        `${keyless.id} has not run since the upgrade, so it could not get the new secrets. Start it or remove it first`,
      );
    for (const { id } of gone) await noteDeparture(cluster, values, id);
    const next = {
      ...values,
      [SECRETS]: JSON.stringify(await nextSecrets(dataDir, secretsIn(values), rotation)),
    };
    if (readMachine(dataDir) === undefined) return next;
    const former = [...holdersIn(values).former, ...gone].slice(-FORMER_HOLDERS_KEPT);
    return withHolders({ ...next, [HOLDERS]: JSON.stringify({ present: [], former }) }, members);
  });
}

async function nextSecrets(
  dataDir: string,
  last: Secrets | undefined,
  { receiptKeyPath, logsOut }: Rotation,
): Promise<Secrets> {
  const marker = readMarker(dataDir);
  if (marker === undefined) throw new CommandError(`there is no book in ${dataDir}`);
  const origin = originOf(marker.clusterId);
  const firstReceiptKey = (): string => {
    const path = receiptKeyPath || join(dataDir, RECEIPT_KEY_FILE);
    if (receiptKeyPath || existsSync(path)) return readFileSync(path, "utf8");
    return receiptKeyFile(receiptKeyFor(marker.clusterId, marker.clusterSecret), origin);
  };
  const { keysSecrets = [], ended = { staff: 0, all: 0 }, cookieSecret } = last?.accounts ?? {};
  const generation = (last?.accounts.generation ?? 0) + 1;
  return {
    clusterSecret: newSecret(),
    receiptKey: nextReceiptKeyFile(last?.receiptKey ?? firstReceiptKey(), origin),
    authority: readMachine(dataDir) && (await createAuthority()),
    accounts: {
      generation,
      at: Date.now(),
      keysSecrets: [newSecret(), ...keysSecrets.slice(0, KEYS_SECRETS_KEPT)],
      cookieSecret: newSecret(),
      formerCookieSecret: cookieSecret,
      ended: {
        staff: logsOut === undefined ? ended.staff : generation,
        all: logsOut === "all" ? generation : ended.all,
      },
    },
  };
}

function newSecret(): string {
  return randomBytes(32).toString("base64url");
}
