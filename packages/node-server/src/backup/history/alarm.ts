import { type Item, itemOf, type Kind } from "@quorumbook/server-kit";
import type { HistoryAlarm } from "../../features/cluster/schemas.ts";

const ACCEPT = "quorumbook accept-store --discard-missing-entries";

export function alarmText({ kind, missing }: HistoryAlarm): string {
  return kind === "behind"
    ? `This cluster is behind its backup, so it serves no customers. It lacks ${missing}.`
    : `The book has forked, so payouts are held. Another copy of this cluster has backed up ${missing}.`;
}

/** These only follow from a paused backup or refused writes, and their remedies would mislead. */
const CONSEQUENCES: ReadonlySet<string> = new Set<Kind>([
  "write-refused",
  "backup-fails",
  "backup-unchecked",
  "not-yet-safe",
]);

interface Circumstances {
  readonly isBackupPaused: boolean;
  readonly isOnOneMachine: boolean;
}

/** Adds the alarm to the health report. A fenced cluster has nothing left to decide. */
export function withAlarm(
  items: readonly Item[],
  alarm: HistoryAlarm | undefined,
  circumstances: Circumstances,
): readonly Item[] {
  if (alarm === undefined || items.some(({ kind }) => kind === "ended")) return items;
  return [
    alarmItem(alarm, circumstances),
    ...items.filter(({ kind }) => !circumstances.isBackupPaused || !CONSEQUENCES.has(kind)),
  ];
}

function alarmItem(alarm: HistoryAlarm, { isBackupPaused, isOnOneMachine }: Circumstances): Item {
  const restore =
    "quorumbook restore BACKUP_URL --key FILE in a new folder that has this book's settings as quorumbook.env";
  if (alarm.kind === "behind")
    return itemOf(
      "behind-backup",
      alarmText(alarm),
      `Its disks were reverted, it is a copy, or a copy ran while it was stopped. To keep those entries, stop it, and run ${isOnOneMachine ? "quorumbook recover in its folder" : restore}. To discard them, run ${ACCEPT} on a server.`,
    );
  const paused = isBackupPaused ? " This cluster is not backed up until you decide." : "";
  return itemOf(
    "history-forked",
    alarmText(alarm) + paused,
    `Decide which history is the real one. To keep this one, stop the other copy, and run ${ACCEPT} on a server here. To keep the other one, stop this cluster, and run that command there, or ${restore}.`,
  );
}
