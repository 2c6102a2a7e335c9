// The preview of a file, and what came of it, as a terminal shows them.
import type { PreviewRow, Remark, Report } from "@quorumbook/sources";
import { table } from "../../lib/table.ts";
import { refusalOf } from "../online/refused.ts";
import type { Desk } from "./desk.ts";
import { withTypedCommands } from "../../lib/typed-command.ts";

/** Of matches that stay as they are or are skipped, a preview shows so many. `--json` has all. */
const QUIET_ROWS_SHOWN = 10;
const AMOUNTS = [
  ["stakeMax", "largest stake"],
  ["paid", "paid"],
  ["takenBack", "taken back"],
  ["house", "house"],
] as const;

const OVERRULE = "To take the file's value, add --overrule with the ref, or --overrule all";
const ADVICE: Readonly<Record<string, string>> = {
  extra_time: withTypedCommands('Enter it with "quorumbook score"'),
  differs: OVERRULE,
  sport_unknown: "Name it with --sport",
  competition_unknown: withTypedCommands('See "quorumbook competition --help"'),
};

/** The table comes first. What needs a decision comes last, next to the question. */
export function formatPreview(desk: Desk, { notes, rows }: Report, detailTitle: string): string {
  const listed = rows.filter(({ result }) => result !== "refused" && result !== "skipped");
  const same = listed.filter(({ result }) => result === "same");
  const shown = [...listed.filter(({ result }) => result !== "same"), ...same.slice(0, QUIET_ROWS_SHOWN)];
  const amounts = AMOUNTS.filter(([field]) => shown.some((row) => row[field] !== undefined));
  const cells = shown.map((row) => [
    row.result,
    row.startsAt?.slice(0, 16).replace("T", " ") ?? "",
    row.name,
    [row.competition, row.round].filter(Boolean).join(", "),
    row.detail,
    ...amounts.map(([field]) => (row[field] === undefined ? "" : desk.money(row[field]))),
    row.ref,
  ]);
  const header = [
    "",
    "start (UTC)",
    "fixture",
    "competition",
    detailTitle,
    ...amounts.map(([, title]) => title),
    "ref",
  ];
  const warnings = listed.flatMap((row) =>
    row.remarks.filter(({ isRefusal }) => !isRefusal).map((remark) => ({ row, remark })),
  );
  const skipped = rows
    .filter(({ result }) => result === "skipped")
    .flatMap((row) => row.remarks.map((remark) => ({ row, remark })));
  const kept = rows.flatMap(({ place, ref, name, remarks }) =>
    remarks.filter(isKept).map(({ text }) => `Left alone: ${place}, ${name} (${ref}): ${text}`),
  );
  return printable([
    ...(cells.length > 0 ? table([header, ...cells]).split("\n") : []),
    ...(same.length > QUIET_ROWS_SHOWN
      ? [`… and ${same.length - QUIET_ROWS_SHOWN} more that stay the same`]
      : []),
    ...notes,
    ...grouped(
      "Skipped",
      skipped.filter(({ remark }) => !isKept(remark)),
    ),
    ...grouped(
      "Note",
      warnings.filter(({ remark }) => !isKept(remark)),
    ),
    ...kept,
    ...(kept.length > 0 ? [`${OVERRULE}.`] : []),
    ...refusalLines(rows),
  ]);
}

function isKept({ code }: Remark): boolean {
  return code === "kept";
}

/** Each refusal with its place in the file. */
export function refusalLines(rows: readonly PreviewRow[]): string[] {
  return rows.flatMap((row) =>
    row.remarks
      .filter(({ isRefusal }) => isRefusal)
      .map((remark) => `${remark.place ?? row.place} (${row.ref || row.name}): ${refusalInWords(remark)}`),
  );
}

export function refusalInWords({ code, text, problem }: Remark): string {
  if (problem !== undefined) return refusalOf(problem).message;
  return [`${code}: ${text}`, ADVICE[code]].filter(Boolean).join(". ");
}

/** A file's text must not steer the terminal. */
export function printable(lines: readonly string[]): string {
  return lines.map((line) => line.replaceAll(/\p{Cc}/gu, "\uFFFD")).join("\n");
}

/** One line for all matches with the same remark. */
function grouped(title: string, remarks: readonly { row: PreviewRow; remark: Remark }[]): string[] {
  return [...Map.groupBy(remarks, ({ remark }) => remark.text)].map(([text, all]) => {
    const names = all.slice(0, QUIET_ROWS_SHOWN).map(({ row }) => row.name || row.ref || row.place);
    const more = all.length > names.length ? `, and ${all.length - names.length} more` : "";
    return `${title}: ${text}: ${names.join(", ")}${more}`;
  });
}
