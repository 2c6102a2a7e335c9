// What `restore` tells the book and the operator about the time that the book lacks.
import type { Dropped } from "@quorumbook/betting-core";
import { writeRestoreNote } from "@quorumbook/node-server/operations";
import { minuteOf } from "@quorumbook/server-kit";
import { table } from "../../lib/table.ts";
import type { CopiedArchive } from "../archive/copy-archive.ts";
import { numbersOf } from "../archive/needed-segments.ts";
import type { Restorable } from "./restorable.ts";

/** Any node may be the first leader, so each gets the note. */
export function noteRestore(
  dataDir: string,
  { index, at, completeUntil = at, dropped, regained = [], closed }: Restorable,
): Promise<void> {
  return writeRestoreNote(dataDir, { index, completeUntil, dropped, closed, protections: regained });
}

export function afterRestoreLines({
  book,
  at,
  completeUntil = at,
  dropped = [],
  regained = [],
}: Pick<Restorable, "book" | "at" | "completeUntil" | "dropped" | "regained">): string[] {
  const { payments, site } = book.rules();
  const lines = [`the book lacks whatever happened after ${new Date(completeUntil).toISOString()}`];
  const listOf = (some: readonly Dropped[]): string =>
    table(some.map((each) => [new Date(each.at).toISOString(), each.kind, each.subject, each.detail]));
  const { own = [], staff = [] } = Object.groupBy(regained, ({ isByStaff }) => (isByStaff ? "staff" : "own"));
  if (own.length > 0) lines.push("these later protections of customers stay in force:", listOf(own));
  if (staff.length > 0)
    lines.push(
      "these later protections by staff or API keys stay in force, unless you restore with --without-staff-protections:",
      listOf(staff),
    );
  if (dropped.length > 0)
    lines.push("this restore drops these; enter again what was right:", listOf(dropped));
  lines.push("if that is more than a minute before it starts, its markets start suspended");
  if (site !== undefined)
    return [
      ...lines,
      "bets and withdrawals wait until your site has sent its transfers again: see docs/guides/your-own-site.md",
    ];
  return payments === "cashier"
    ? [
        ...lines,
        "withdrawals wait until you have compared the book with the provider. Once it runs, continue with: quorumbook reconcile",
      ]
    : [...lines, "once it runs, this shows what is left to do: quorumbook reconcile"];
}

/** What stays stopped or closed, and what does not. */
export function closedLines({ book, closed = {} }: Pick<Restorable, "book" | "closed">): string[] {
  const since = closed.stop?.at ?? book.stops.emergency()?.since;
  return [
    ...(since !== undefined
      ? [
          `the emergency stop of ${minuteOf(since)} still stands. Once its reason is gone, end it with: quorumbook resume --all`,
        ]
      : []),
    ...(closed.membersOnly && book.rules().membersOnly !== true
      ? ["the book stays private, as it was at the backup's end"]
      : []),
    "whatever staff have stopped, revoked or closed after the backup's end is lost: do that again",
  ];
}

export const NEWS_HELD =
  "notifications stay off until an admin presses Resume notifications under Club, Settings";

export function gapLines({ gaps }: CopiedArchive): string[] {
  return gaps === undefined
    ? []
    : [`the archive lacks segments ${numbersOf(gaps)}: their old bets and statements cannot be shown`];
}
