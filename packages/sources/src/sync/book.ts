// The sync's way to a book: requests that are repeated until they are decided.
import {
  type Answer,
  type Commands,
  type Competition,
  type Fixture,
  type FixtureFilter,
  newKey,
  type Page,
  type Problem,
  type Rules,
  untilDecided,
} from "@quorumbook/client";
import { refusalInWords } from "@quorumbook/server-kit/text";

export type { Competition, Fixture };

/** How long a request is repeated. An election takes about a second. */
const REPEAT_MS = 30_000;

/** The book refused a request, or did not answer it. */
export class BookError extends Error {
  readonly problem: Problem;
  /** Whether all other requests would fail too. */
  readonly isGeneral: boolean;

  constructor(problem: Problem, isUndecided: boolean) {
    super(`${problem.code}: ${problem.detail}`);
    this.name = "BookError";
    this.problem = problem;
    this.isGeneral = isUndecided || ["unauthenticated", "history_changed"].includes(problem.code);
  }
}

/** Repeats the request under one key until it is decided. @throws BookError */
export async function ask<Value>(
  send: (key: string) => Promise<Answer<Value>>,
  signal?: AbortSignal,
): Promise<Value> {
  const key = newKey();
  const deadline = performance.now() + REPEAT_MS;
  const decision = await untilDecided(
    () => send(key),
    { wait: (ms) => new Promise((done) => setTimeout(done, ms)), random: Math.random },
    { safeRetries: Infinity, shouldRetry: () => performance.now() < deadline && signal?.aborted !== true },
  );
  if (decision.type === "accepted") return decision.value;
  throw new BookError(decision.problem, decision.type === "undecided");
}

/** The problem of a refusal that concerns only one match. Any other error is thrown again. */
export function refusalIn(error: unknown): Problem {
  if (error instanceof BookError && !error.isGeneral) return error.problem;
  throw error;
}

/** What a person reads of a refusal. */
export function wordsOf({ detail, facts }: Problem): string {
  return refusalInWords({ detail, errors: facts["errors"] });
}

export function listFixtures(commands: Commands, filter: FixtureFilter): Promise<Fixture[]> {
  return allPages((cursor) => commands.fixtures({ ...filter, cursor }));
}

export function listCompetitions(commands: Commands): Promise<Competition[]> {
  return allPages((cursor) =>
    commands.call("GET /api/competitions", { query: { limit: 200, ...(cursor !== null && { cursor }) } }),
  );
}

async function allPages<Item>(read: (cursor: string | null) => Promise<Answer<Page<Item>>>): Promise<Item[]> {
  const items: Item[] = [];
  let cursor: string | null = null;
  do {
    const from: string | null = cursor;
    const page: Page<Item> = await ask(() => read(from));
    items.push(...page.items);
    cursor = page.nextCursor;
  } while (cursor !== null);
  return items;
}

export async function findFixture(commands: Commands, ref: string): Promise<Fixture | undefined> {
  return (await ask(() => commands.fixtures({ ref }))).items[0];
}

export function wireTime(at: number): string {
  return new Date(Math.max(0, at)).toISOString();
}

export function hasBegun(fixture: Fixture, now: number): boolean {
  if (fixture.state === "postponed") return false;
  return fixture.state !== "scheduled" || fixture.live !== undefined || Date.parse(fixture.startsAt) <= now;
}

export function hasRealMoney({ payments, hadCashier }: Rules): boolean {
  return payments === "cashier" || hadCashier === true;
}

export function isOver({ state }: Fixture): boolean {
  return state === "final" || state === "abandoned";
}

/** Takes a refused request out of the inbox, because a larger one will replace it. If that fails, an admin can decline it. */
export async function withdrawRequest(commands: Commands, { facts: { inboxId } }: Problem): Promise<void> {
  if (typeof inboxId === "number")
    await commands.call("DELETE /api/admin/inbox/:id", { params: { id: inboxId } });
}
