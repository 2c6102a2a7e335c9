// What a request for approval is about, and which requests contradict each other.
import type { Facts } from "@quorumbook/client";
import { valueAt } from "@quorumbook/server-kit/text";

export interface Request {
  readonly id: number;
  readonly state: string;
  readonly method: string;
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
}

/** The start of its routes' paths, such as `fixtures/7` or `payments/12`. */
export type Subject =
  `${"fixtures" | "games" | "bets" | "multiples" | "payments" | "users"}/${string | number}`;

const SUBJECT = /\/((?:fixtures|games|bets|multiples|payments|users)\/\d+)(?:[/?]|$)/;
/** Of these, only one can hold for a subject. Two credits or two deposits do not contradict each other. */
const DECISION = /\/(facts|settle|resettle|draw|void|confirm|fail|decide-failure)(?:\?|$)/;
/** They explain a decision, or bind it to the bets of the moment. */
const REMARKS = new Set(["previewHash", "reason", "publicReason", "partial", "ifUnchanged"]);

/** Whether it can still take effect. The others have expired or were refused. */
export function isWaiting({ state }: Request): boolean {
  return state === "open" || state === "approved";
}

export function subjectsOf(request: Request): Subject[] {
  const subject = SUBJECT.exec(request.path)?.[1] as Subject | undefined;
  return subject ? [subject] : [...resultsOf(request).keys()].map((id): Subject => `fixtures/${id}`);
}

/** The results that it would record, by their matches' ids. */
export function resultsOf({ path, body }: Request): Map<number, Facts> {
  const id = /^\/api\/fixtures\/(\d+)\/facts/.exec(path)?.[1];
  if (id !== undefined) return new Map([[Number(id), body["facts"] as Facts]]);
  const results = (path.startsWith("/api/facts") ? (body["results"] ?? []) : []) as {
    fixtureId: number;
    facts: Facts;
  }[];
  return new Map(results.map(({ fixtureId, facts }) => [fixtureId, facts]));
}

/** The game whose result it would record, change or void. */
export function decidedGameOf({ path }: Request): number | undefined {
  const id = /^\/api\/games\/(\d+)\//.exec(path)?.[1];
  return id !== undefined && DECISION.test(path) ? Number(id) : undefined;
}

/** Whether it decides this subject and nothing else, so that another decision can replace it. */
export function decidesOnly(request: Request, subject: Subject): boolean {
  return DECISION.test(request.path) && subjectsOf(request).join() === subject;
}

/** The waiting requests that decide one of this one's subjects differently. */
export function conflictsOf<Other extends Request>(request: Request, all: readonly Other[]): Other[] {
  const own = decisionsOf(request);
  return all.filter(
    (other) =>
      isWaiting(other) &&
      [...decisionsOf(other)].some(([subject, decision]) => (own.get(subject) ?? decision) !== decision),
  );
}

function decisionsOf(request: Request): Map<string, string> {
  const { method, path, body } = request;
  const results = [...resultsOf(request)];
  if (results.length > 0) return new Map(results.map(([id, facts]) => [`fixtures/${id}`, textOf(facts)]));
  // Each field of a PUT replaces one rule, limit or term. With `ifUnchanged`, only the named ones do.
  if (method !== "POST") {
    const names = Object.keys(body["ifUnchanged"] ?? Object.fromEntries(fieldsOf(body)));
    return new Map(names.map((name) => [`${path} ${name}`, JSON.stringify(valueAt(body, name) ?? null)]));
  }
  const action = DECISION.exec(path)?.[1];
  return new Map(action ? subjectsOf(request).map((subject) => [subject, action + textOf(body)]) : []);
}

function textOf(fields: object): string {
  return JSON.stringify(fieldsOf(fields).toSorted(([one], [other]) => one.localeCompare(other)));
}

function fieldsOf(fields: object): [string, unknown][] {
  return Object.entries(fields).filter(([name]) => !REMARKS.has(name));
}
