// The book's own words. They are the only free texts that a disguise keeps.
//
// A denylist would leak any forgotten private field, so this is an allowlist. A new built-in string value does not
// compile until somebody decides whether it may stay. The compiler also rejects rows that are maps, because their keys
// would leak.

import type { BookState } from "../all-features/book-state.ts";
import type { Command } from "../all-features/commands.ts";
import { type AuditView, COMMAND_TYPES } from "../all-features/declared.ts";
import { AFTER_START, START_CORRECTED } from "../features/due/voided-spans.ts";
import { FEED_SILENT, AWAITS_DECISION, OUT_OF_DATE } from "../features/fixtures/holds.ts";
import type { WaitingRecord } from "../features/in-play/waiting-table.ts";
import { AFTER_RESTORE } from "../features/stops/stop.ts";
import type { LimitsRecord } from "../kernel/accounts/accounts-table.ts";
import type { ArchivedTable } from "../features/archived-rows/archived-table.ts";
import { REQUEST_RESULTS } from "../kernel/base/codes.ts";
import type { DepartureRecord } from "../kernel/bets/departures-table.ts";
import type { RecordTable } from "../kernel/snapshot/record-table.ts";
import type { SnapshotHeader } from "../kernel/snapshot/snapshot-header.ts";
import type { StoredGame } from "../kernel/snapshot/snapshot-rows.ts";
import type { AuditFacts } from "../kernel/views.ts";
import { type Sport, SPORTS } from "../markets/sport.ts";
import { STOP_CAUSES, type StopCause } from "../kernel/games/stop-cause.ts";

const WORDS = `1x2 abandoned account accounts addition address any approve approved bankroll
better book bothScore break cancelled cashier chargeback closed confirmed correctScore correction cpmm cup done
doubleChance drawNoBet ended europeanHandicap exact exclusion failed feed final finish firstHalf graded
growMargin halfFull halfLost halfTime halfWon hand handicap history identity import keys knockOut league limits lmsr lost
market match matches multiple none oneSource open other outright own payment payments payouts penalty person playing postponed push
quoted ratio/post ratio/pre real reference refuse refused register requested restore result return review
rule4 score seasons secondHalf self series setAside sets settle settled settlements shared staff start suspended system task teams
tick total tote twoSources undoCashOuts virtual void voided week winner withOvertime withdrawal withdrawn won
noResult otherName unpriced unsure disabled gift playMoney upgrade signIn block unblock erase`;

/** The compiler names here each word that a command or a row has gained. Add it to `WORDS`. */
export function bookWords(): ReadonlySet<string> {
  const words: Complete<Exclude<WordsIn<Stored>, Listed>> = WORDS;
  // The book gives these reasons itself, and its rules recognise some of them.
  const reasons = [AFTER_RESTORE, AFTER_START, FEED_SILENT, AWAITS_DECISION, OUT_OF_DATE, START_CORRECTED];
  return new Set([
    ...words.split(/\s/),
    ...COMMAND_TYPES,
    ...SPORTS,
    ...STOP_CAUSES,
    ...REQUEST_RESULTS,
    ...reasons,
  ]);
}

type Complete<Missing> = [Missing] extends [never] ? string : { readonly missing: Missing };
type Listed = Split<typeof WORDS> | Sport | StopCause | Command["type"] | (typeof REQUEST_RESULTS)[number];
type Split<Text, Found = never> = Text extends `${infer Line}\n${infer Rest}`
  ? Split<Rest, Found | Split<Line>>
  : Text extends `${infer Word} ${infer Rest}`
    ? Split<Rest, Found | Word>
    : Found | Text;

/** All that a log or a snapshot has as text. */
type Stored =
  | Command
  | SnapshotHeader
  | StoredGame
  | LimitsRecord
  | DepartureRecord
  | WaitingRecord
  | AuditView
  | { [Field in keyof BookState]: RowOf<BookState[Field]> }[keyof BookState];

type RowOf<Table> =
  Table extends RecordTable<infer Row> ? Row : Table extends ArchivedTable<infer Row> ? Row : never;

/** A disguise keeps the names of fields, so no row may be a map. The rules alone name the facts of the audit log. */
type WordsIn<Value> = Value extends string
  ? { readonly "not a word": true } extends Record<Value, true>
    ? never
    : Value
  : Value extends number | boolean | null | undefined
    ? never
    : Value extends readonly (infer Item)[]
      ? WordsIn<Item>
      : string extends keyof Value
        ? AuditFacts extends Value
          ? never
          : "a map would show its keys in a bug report"
        : { [Field in keyof Value]-?: WordsIn<Value[Field]> }[keyof Value];
