// What a person has stopped or closed stays so in a restored book. The leader logs this before the book's new name, and so
// before any request, and before any other record drops those of the old cluster.
import { type Book, type Command, SYSTEM } from "@quorumbook/betting-core";
import { recordIn, type StopRecord } from "@quorumbook/server-kit";
import type { Closed } from "./restore-note.ts";

/** @returns nothing that the book has already, so a new leader can repeat it */
export function keepClosedCommands(book: Book, cluster: string, closed: Closed = {}): Command[] {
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
  const commands: Command[] = [];
  if (closed.membersOnly === true && book.rules().membersOnly !== true)
    commands.push({
      type: "setRules",
      actor: SYSTEM,
      membersOnly: true,
      reason: "The book was private before its restore",
    });
  if (stop === undefined || (own !== undefined && closed.stop === undefined)) return commands;
  // This write drops the old cluster's records, and the check still names their settings.
  const foreign = records.filter((record) => record.cluster !== cluster);
  const lostSettings = own ? logged?.lostSettings : recordIn(foreign, "values")?.settings;
  const text = JSON.stringify({ ...stop, lostSettings });
  if (text !== own?.text)
    commands.push({
      type: "putRecord",
      actor: SYSTEM,
      cluster,
      name: "stop",
      ifIndex: own?.index ?? 0,
      text,
    });
  return commands;
}
