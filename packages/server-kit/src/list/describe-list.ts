// The list as the command line prints it, and as an alarm mails it.
import { SUBJECTS } from "./finding.ts";
import type { Item } from "./item-schema.ts";
import { byUrgency } from "./item.ts";

const LABELS: Readonly<Record<Item["level"], string>> = {
  fault: "PROBLEM",
  unchecked: "not checked",
  work: "to do",
  note: "note",
  advice: "advice",
};

/** A missing backup was released as a note, so it changes no exit code. */
const NO_BACKUP =
  "But this book has no continuous backup: if its disks are lost, so are all bets and balances. Take no real money until it has one.";
const OTHER_BOOK = "But this empty book may stand in the place of a lost one. See the note above.";

export function describeList(items: readonly Item[]): string {
  const shown = byUrgency(items).filter(({ isDismissed }) => isDismissed !== true);
  const lacksBackup = shown.some(({ kind }) => kind === "no-backup") || risksMoney(items);
  const dismissed = items.filter(({ isDismissed }) => isDismissed === true).map(({ kind }) => kind);
  return [
    ...shown.map(describeItem),
    ...(dismissed.length > 0 ? [`Dismissed: ${dismissed.join(", ")}.`] : []),
    verdictOn(items) +
      (lacksBackup ? `\n${NO_BACKUP}` : "") +
      (mayReplaceLostBook(items) ? `\n${OTHER_BOOK}` : ""),
  ].join("\n\n");
}

/** Scripts read the first two lines. */
function describeItem(item: Item): string {
  const { level, subject, text, remedy, details = [], effect, manual, kind, isDismissed } = item;
  return [
    `${LABELS[level]}, ${subject}: ${text}`,
    remedy,
    ...details.map((detail) => `- ${detail}`),
    `${effect} See ${manual}`,
    ...(isDismissed === false ? [`To hide this: quorumbook dismiss ${kind}`] : []),
  ].join("\n  ");
}

function verdictOn(items: readonly Item[]): string {
  const problems = items.filter(({ isProblem }) => isProblem).length;
  if (items.some(({ level }) => level === "unchecked"))
    return `${problems === 0 ? "No problem was found." : `Problems: ${problems}.`} Not everything could be checked.`;
  const sound = SUBJECTS.filter((subject) => !items.some((item) => item.subject === subject));
  const calm = risksMoney(items) || mayReplaceLostBook(items) ? "No problem was found." : "All is well.";
  const verdict = problems === 0 ? calm : `Problems: ${problems}.`;
  return sound.length > 0 ? `${verdict} No finding for ${sound.join(", ")}.` : verdict;
}

function risksMoney(items: readonly Item[]): boolean {
  return items.some((item) => item.risksMoney === true);
}

function mayReplaceLostBook(items: readonly Item[]): boolean {
  return items.some(({ kind, isDismissed }) => kind === "other-book" && isDismissed !== true);
}
