// The list as the page shows it: one line for each item, and one line for a whole outage.
import type { RouteAnswer } from "@quorumbook/client";
import { list as words } from "../../strings/list.ts";
import { firstCommandIn, sentencesOf } from "./marked-text.ts";

export type Item = RouteAnswer<"GET /api/cluster/check">["items"][number];

export interface ListRow {
  /** The first is the cause, and gives the row its id, its button and its page of the manual. */
  readonly items: readonly [Item, ...Item[]];
  readonly weight: Item["level"] | "risk";
  readonly line: string;
  /** Those that mend it, and that need no explanation first. */
  readonly commands: readonly string[];
}

/** For scripts these are only notes, but with real money each can ruin the house. */
const RISKS = new Set(["no-backup", "no-second-admin", "no-alarm"]);
const WEIGHTS = ["fault", "unchecked", "risk", "work", "note", "advice"];

/** What follows from a node that does not answer, and what also follows once there is no leader. */
const OF_SILENT_NODES = ["node-silent", "machine-unchecked"];
const OF_NO_LEADER = [
  ...OF_SILENT_NODES,
  "no-leader",
  "write-refused",
  "node-lags",
  "book-unchecked",
  "backup-unchecked",
];

export function rowsOf(items: readonly Item[], hasRealMoney: boolean): ListRow[] {
  const has = (kind: string) => items.some((item) => item.kind === kind);
  const kinds = has("no-leader") ? OF_NO_LEADER : has("node-silent") ? OF_SILENT_NODES : [];
  const [cause, ...effects] = items.filter(({ kind }) => kinds.includes(kind));
  const rows = items.flatMap((item): ListRow[] => {
    if (item === cause) return [outageOf([cause, ...effects])];
    if (effects.includes(item)) return [];
    const weight = hasRealMoney && RISKS.has(item.kind) ? "risk" : item.level;
    return [{ items: [item], weight, line: sentencesOf(item.text)[0] ?? "", commands: plainCommandOf(item) }];
  });
  return rows.toSorted((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
}

function outageOf(items: ListRow["items"]): ListRow {
  const silent = items.filter(({ kind }) => kind === "node-silent");
  const names = silent.map(silentNodeOf).filter((name) => name !== undefined);
  const isLeaderless = items.some(({ kind }) => kind === "no-leader");
  return {
    items,
    weight: "fault",
    line: names.length === 0 ? items[0].text : words.outage(names, isLeaderless),
    commands: silent.flatMap(plainCommandOf),
  };
}

export function silentNodeOf({ id }: Item): string | undefined {
  return /^members: (.+) is silent$/.exec(id)?.[1];
}

/** A command that stands behind a condition, or after another step, is shown only within its remedy. */
function plainCommandOf({ remedy }: Item): string[] {
  const [first = ""] = sentencesOf(remedy);
  const command = firstCommandIn(first);
  if (command === undefined) return [];
  return /\b(?:if|once|unless|then)\b/i.test(first.slice(0, first.indexOf(command))) ? [] : [command];
}
