// A fixture keeps what each of its sources last said. A source that says the same again has no news, so it undoes
// nothing that somebody has set since.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { completeFacts, factsText, type ReportedFacts } from "../../markets/facts.ts";
import {
  amended,
  type FixtureRecord,
  type LastListed,
  type ListedMarks,
} from "../fixtures/fixtures-table.ts";
import type { PutFixture } from "./put-fixture.ts";
import type { ListedView } from "./views.ts";

/** A club has a sheet or two, and perhaps a feed. A download under a new name replaces the oldest. */
const SOURCES_MAX = 4;

/** Says that a command's start or result is the word of a source, and not of a person. */
export interface FromSource {
  readonly source: string;
  /** A person wants the source's value, although the source has no news. */
  readonly overrule?: boolean;
}

export interface ListedImport extends FromSource {
  /** The book notes the source's start, and keeps its own. */
  readonly keep?: boolean;
  /**
   * The book cannot tell whether this start or its own is newer. It keeps its own, and stops betting at the earlier one
   * until a person decides; from version 10 on.
   */
  readonly disputed?: boolean;
  /** The book notes this result of the source in place of its start, and takes neither. */
  readonly facts?: ReportedFacts;
}

type Times = Pick<PutFixture, "startsAt" | "provisional">;
type LastTimes = Pick<LastListed, "startsAt" | "provisional">;

/** The times of a file's or a feed's import. A person's start yields only to news, or it could outlast the match. */
export function withoutOldTimes(sent: PutFixture, fixture: FixtureRecord, last: LastTimes): PutFixture {
  if (sent.startsAt !== last.startsAt) return sent;
  const isNews = fixture.startsAt === last.startsAt && sent.provisional !== (last.provisional ?? false);
  return amended(sent, { startsAt: fixture.startsAt, provisional: isNews ? sent.provisional : undefined });
}

export function withListedStart({ fixtures }: BookState, sent: PutFixture): PutFixture {
  const { listed } = sent;
  const fixture = listed && fixtures.find(sent.ref);
  if (listed === undefined || fixture === undefined || listed.overrule === true) return sent;
  return listed.keep === true || listed.disputed === true || listed.facts !== undefined
    ? amended(sent, { startsAt: fixture.startsAt, provisional: undefined })
    : withoutOldTimes(sent, fixture, lastOf(fixture, listed));
}

/** @param old the fixture before the import */
export function markListedStart(state: BookState, old: FixtureRecord | undefined, command: PutFixture): void {
  const { listed } = command;
  // A start that nobody has decided on must still count as news the next time.
  if (listed === undefined || listed.disputed === true) return;
  const fixture = state.fixtures.find(command.ref) as FixtureRecord;
  const last = lastOf(fixture, listed);
  if (listed.facts !== undefined) return store(state, fixture, withFacts(last, listed.facts));
  const isSet = fixture.startsAt !== old?.startsAt && listed.overrule !== true;
  store(state, fixture, withTimes(last, command), isSet ? { startsAt: fixture.startsAt } : {});
}

/** @param old the fixture before these facts */
export function markListedResult(
  state: BookState,
  old: FixtureRecord,
  { listed, facts }: { readonly listed?: FromSource; readonly facts: ReportedFacts },
  isCorrection: boolean,
): void {
  if (listed === undefined) return;
  const fixture = state.fixtures.get(old.id) as FixtureRecord;
  // A source that only repeats or completes a person's result does not make it its own.
  const isNew = isCorrection || old.facts?.state !== fixture.facts?.state;
  const isSet = listed.overrule !== true && (isNew || hasListedResult(old));
  const result = isSet && fixture.facts !== null ? factsText(fixture.facts) : undefined;
  store(state, fixture, withFacts(lastOf(fixture, listed), facts), present("result", result));
}

export function listedView(fixture: FixtureRecord, { sources, startsAt }: ListedMarks): ListedView {
  const isTaken = { start: startsAt === fixture.startsAt, result: hasListedResult(fixture) };
  return { sources, taken: (["start", "result"] as const).filter((part) => isTaken[part]) };
}

function hasListedResult({ facts, listed }: FixtureRecord): boolean {
  return facts !== null && listed?.result === factsText(facts);
}

function lastOf({ listed }: FixtureRecord, { source }: FromSource): LastListed {
  return listed?.sources.find((last) => last.source === source) ?? { source };
}

/** A new start ends the source's postponement. */
function withTimes(last: LastListed, { startsAt, provisional }: Times): LastListed {
  const isMoved = startsAt !== last.startsAt;
  return amended(last, {
    startsAt,
    provisional: (provisional ?? (!isMoved && last.provisional)) || undefined,
    facts:
      isMoved && last.startsAt !== undefined && last.facts?.state === "postponed" ? undefined : last.facts,
  });
}

function withFacts(last: LastListed, facts: ReportedFacts): LastListed {
  return amended(last, {
    facts: { ...completeFacts(facts, undefined), ...present("startsAt", facts.startsAt) },
  });
}

function store(
  { fixtures }: BookState,
  fixture: FixtureRecord,
  said: LastListed,
  set: Omit<ListedMarks, "sources"> = {},
): void {
  const { listed = { sources: [] } } = fixture;
  const isOld = JSON.stringify(said) === JSON.stringify(lastOf(fixture, said));
  const others = listed.sources.filter(({ source }) => source !== said.source);
  const next = { ...listed, sources: isOld ? listed.sources : [...others, said].slice(-SOURCES_MAX), ...set };
  if (JSON.stringify(next) !== JSON.stringify(listed))
    fixtures.put(fixture.id, amended(fixture, { listed: next }));
}
