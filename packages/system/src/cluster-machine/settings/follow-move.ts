// After a change of the backup's address, the old store must get its note. Only this command may still have the login for it.
import { leaveNote, type Place, placeOf } from "@quorumbook/node-server/operations";
import { recordIn } from "@quorumbook/server-kit";
import type { ClusterValues } from "../shared-values/cluster-values.ts";
import { until } from "../../lib/until.ts";
import { withoutSecrets } from "./secret-parts.ts";
import { attempt } from "./try-settings.ts";

const BACKUP_URL = "QUORUMBOOK_BACKUP_URL";

/** Returns what to tell the operator, if the backup has moved between these settings. */
export async function followMove(
  cluster: ClusterValues,
  before: NodeJS.ProcessEnv,
  after: NodeJS.ProcessEnv,
): Promise<string | undefined> {
  const [former, present] = [placeIn(before), placeIn(after)];
  if (former === undefined || former.address === present?.address) return undefined;
  try {
    await noteMove(cluster, former, present);
    return `The backup has left ${former.address}. A note there stops a restore of the old copy.`;
  } catch (error) {
    const reason = withoutSecrets((error as Error).message, before);
    return `Warning: the note of the move could not be written to ${former.address}: ${reason}.\nNever restore from there: that would bring back an old state, and leave this book running next to it.`;
  }
}

async function noteMove(cluster: ClusterValues, former: Place, place: Place | undefined): Promise<void> {
  const read = async () => recordIn((await cluster.require()).records, "store");
  if ((await read()) === undefined)
    throw new Error("the book has no record of its backup storage yet. See: quorumbook check");
  const known = await until(
    async () => {
      const record = await read();
      return record?.address === (place?.address ?? "") && record;
    },
    cluster.pace.patienceMs,
    cluster.pace.lookMs,
  );
  if (known === undefined)
    throw new Error("the book has not switched to its new backup storage yet. See: quorumbook check");
  const unwritten = known.left.find(({ address }) => address === former.address);
  if (unwritten === undefined) return;
  await attempt("that store", leaveNote(former, unwritten, { place, token: known.token }));
  await cluster.insist(async (view) => {
    const record = recordIn(view.records, "store") ?? known;
    const left = record.left.filter(({ note }) => note !== unwritten.note);
    return (await cluster.put(view, "store", { ...record, left })) || undefined;
  });
}

function placeIn(env: NodeJS.ProcessEnv): Place | undefined {
  return env[BACKUP_URL] ? placeOf(env[BACKUP_URL], env, BACKUP_URL) : undefined;
}
