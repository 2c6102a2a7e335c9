// Brings signing keys and sessions in line with the book's last rotation. Any server may do it, and do it again after a crash.
import { writeDurably } from "@quorumbook/raft-store/platform";
import { type AccountsSecrets, renewedFile, renewedGeneration } from "@quorumbook/server-kit";
import { replaceKeysOf } from "../rotate-keys.ts";
import { inTransaction } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import type { KeyRing } from "../tokens/key-ring.ts";
import { SharedKeys } from "../tokens/shared-keys.ts";
import { ROTATION_LEAD } from "../tokens/signing-keys.ts";
import { unixMillis, wallClock } from "../units.ts";
import { replaceCookieSalt } from "./cookie-salt.ts";
import { staffIn } from "../storage/user-row.ts";

interface Accounts {
  readonly database: SqlDatabase;
  readonly ring: KeyRing;
  readonly dataDir: string;
}

/** @throws as the ring */
export async function followRotation(
  { database, ring, dataDir }: Accounts,
  rotated: AccountsSecrets | undefined,
): Promise<void> {
  // Once this is done, nothing under a former secret is ever opened again.
  if (rotated === undefined || renewedGeneration(dataDir) === rotated.generation) return;
  const { generation, ended } = rotated;
  const from = ring instanceof SharedKeys ? await ring.generationBy(rotated) : renewedGeneration(dataDir);
  if (from < generation) {
    await replaceCookieSalt(database);
    const revokes = ended.staff > from;
    if (revokes) await endSessions(database, ended.all > from);
    const signsFrom = unixMillis(wallClock() + (revokes ? 0 : ROTATION_LEAD * 1000));
    // A key that began after the new one would take over from it.
    const stays = (key: { readonly signsFrom: number }): boolean => !revokes && key.signsFrom < signsFrom;
    if (ring instanceof SharedKeys) {
      if (!(await ring.sealAgain(rotated, from, { signsFrom, stays }))) return;
    } else if (revokes) await replaceKeysOf(ring);
    else {
      const late = (await ring.read()).filter((key) => !stays(key));
      await ring.add(signsFrom);
      await ring.delete(late);
    }
  }
  await writeDurably(renewedFile(dataDir), String(generation));
}

/** Links that set a password end too, for everybody: a command on any server could have made them. */
async function endSessions(database: SqlDatabase, isForAll: boolean): Promise<void> {
  await inTransaction(database, async (trx) => {
    await trx
      .updateTable("refresh_families")
      // Their tokens end with the keys. The present time would put every session on the list that nodes poll.
      .set({ revoked_at: 1 })
      .where("revoked_at", "is", null)
      .$if(!isForAll, (query) => query.where("user_id", "in", staffIn(trx).select("id")))
      .execute();
    await trx.deleteFrom("tickets").where("purpose", "in", ["reset", "terminal"]).execute();
  });
}
