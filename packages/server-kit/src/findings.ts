// What `quorumbook check` tells an operator, and the judgements that both servers make.
import { statfs } from "node:fs/promises";
import { Type } from "typebox";
import { OPEN_LIST } from "./open-api/problem-schemas.ts";

export const SUBJECTS = [
  "members",
  "disk",
  "clock",
  "backup",
  "payments",
  "accounts",
  "certificate",
  "feeds",
  "keys",
  "settings",
] as const;

export const Finding = Type.Object(
  {
    subject: Type.Enum(SUBJECTS, { description: OPEN_LIST }),
    id: Type.String({ description: "Stays the same while the finding lasts, although its figures change" }),
    isProblem: Type.Boolean({ description: "False for a note, which needs nobody at once" }),
    text: Type.String(),
    remedy: Type.String(),
  },
  { additionalProperties: false },
);
export type Finding = Type.Static<typeof Finding>;

const DAY_MS = 86_400_000;
/** A key or certificate is reported so long before its end. */
export const NOTICE_MS = 14 * DAY_MS;
/** Nodes refuse bets at 64 MiB. This much leaves an operator time. */
export const FREE_BYTES_MIN = 1 << 30;

/** @param what tells this finding from the others of its subject */
export function problemOf(subject: Finding["subject"], what: string, text: string, remedy: string): Finding {
  return { subject, id: `${subject}: ${what}`, isProblem: true, text, remedy };
}

export function noteOf(...words: Parameters<typeof problemOf>): Finding {
  return { ...problemOf(...words), isProblem: false };
}

/** Returns null if the folder cannot be asked. */
export async function freeBytesIn(folder: string): Promise<number | null> {
  return await statfs(folder).then(
    ({ bavail, bsize, frsize = bsize }: { bavail: number; bsize: number; frsize?: number }) =>
      bavail * frsize,
    () => null,
  );
}

export function judgeDisk(owner: string, freeBytes: number | null): Finding[] {
  if (freeBytes === null || freeBytes >= FREE_BYTES_MIN) return [];
  const text = `The disk of ${owner} has ${Math.floor(freeBytes / (1 << 20))} MiB free.`;
  return [problemOf("disk", owner, text, "Make room, or enlarge it. Delete no file of the book.")];
}

export interface Validity {
  readonly from: number;
  readonly until: number;
}

/** Programs renew a certificate when a third of its life is left. So a short-lived one is reported only at a sixth. */
export function judgeCertificate(
  name: string,
  { from, until }: Validity,
  now: number,
  remedy: string,
): Finding[] {
  if (until - now > Math.min(NOTICE_MS, (until - from) / 6)) return [];
  const text = `The certificate of ${name} ${until > now ? "ends" : "has ended"} at ${minuteOf(until)}.`;
  return [problemOf("certificate", `${name} ${until > now ? "ends" : "has ended"}`, text, remedy)];
}

export function minuteOf(at: number): string {
  return `${new Date(at)
    .toISOString()
    .replace("T", " ")
    .replace(/:\d\d\.\d+Z$/, "")} UTC`;
}

/** Rounds to the unit that a person would use. */
export function spanOf(ms: number): string {
  const seconds = Math.abs(ms) / 1_000;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3_600)} h` : `${Math.round(seconds / 86_400)} days`;
}

/** The text of the command line and of the mail. Problems come first. */
export function describeFindings(findings: readonly Finding[]): string {
  const problems = findings.filter(({ isProblem }) => isProblem);
  const lines = [...problems, ...findings.filter(({ isProblem }) => !isProblem)].map(
    ({ subject, isProblem, text, remedy }) =>
      `${isProblem ? "PROBLEM" : "note"}, ${subject}: ${text}\n  ${remedy}\n`,
  );
  const sound = SUBJECTS.filter((subject) => !findings.some((finding) => finding.subject === subject));
  const verdict = problems.length === 0 ? "All is well." : `Problems: ${problems.length}.`;
  return `${lines.join("")}${lines.length > 0 ? "\n" : ""}${verdict}${sound.length > 0 ? ` No finding for ${sound.join(", ")}.` : ""}`;
}
