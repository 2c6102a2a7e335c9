// A restored book of version 9 has the record of its emergency stop under the old cluster's name.
import { type Book, type Command, SYSTEM } from "@quorumbook/betting-core";
import { recordIn, type StopRecord } from "@quorumbook/server-kit";
import type { Closed } from "../replication/book/restore-note.ts";

/** @returns nothing that the book has already */
export function keepRecordedStop(book: Book, cluster: string, closed: Closed): Command[] {
  const records = book.clusterRecords();
  const own = records.find((record) => record.cluster === cluster && record.name === "stop");
  const logged = recordIn(records, "stop");
  // What staff resumed by hand in the dropped entries may have the id of another market here.
  const stop: StopRecord | undefined = closed.stop
    ? {
        at: closed.stop.at,
        index: 0,
        reasons: [...new Set([...(logged?.reasons ?? []), ...closed.stop.reasons])],
        fixtures: [],
        games: [],
      }
    : logged;
  if (stop === undefined || (own !== undefined && closed.stop === undefined)) return [];
  // This write drops the old cluster's records, and the check still names their settings.
  const foreign = records.filter((record) => record.cluster !== cluster);
  const lostSettings = own ? logged?.lostSettings : recordIn(foreign, "values")?.settings;
  const text = JSON.stringify({ ...stop, lostSettings });
  if (text === own?.text) return [];
  return [{ type: "putRecord", actor: SYSTEM, cluster, name: "stop", ifIndex: own?.index ?? 0, text }];
}
