// Matches from files and services, and the sync that brings them into a book: see README.md.
export { EncodingError, InputError } from "@quorumbook/server-kit/text";
export { overHttp, type Transport } from "./feed/connection.ts";
export { Feed, type FeedOptions } from "./feed/feed.ts";
export {
  type HistoryLine,
  type RecordedAnswer,
  type RecordedFeed,
  recording,
  replaying,
} from "./feed/history.ts";
export type { Service } from "./feed/service.ts";
export { SERVICES } from "./feed/services.ts";
export { trySource } from "./feed/try-source.ts";
export { type FileForm, type FormAnswers, type KnownForm, UnclearForm, withForm } from "./file-form.ts";
export { COLUMN_MEANINGS } from "./files/columns.ts";
export { FILE_BYTES_MAX } from "./files/limits.ts";
export { type FileOptions, readSourceFile } from "./files/read-source-file.ts";
export { tableAsText } from "./files/table-as-text.ts";
export type { Listing, Live, Match, Result, Score, Sport } from "./match.ts";
export { OpenQuestion } from "./open-question.ts";
export { readSport } from "./sports/sport-words.ts";
export { ask, BookError, listFixtures } from "./sync/book.ts";
export {
  type ApplyOptions,
  isRefused,
  type Preview,
  type PreviewRow,
  type Remark,
  type Report,
  resultInWords,
} from "./sync/preview.ts";
export { type ImportChoices, type ImportOptions, previewImport } from "./sync/preview-import.ts";
export type { SourceOptions } from "./sync/last-listed.ts";
export { lackingInWords } from "./sync/lacking.ts";
export { type PreviewedFacts, previewResults } from "./sync/preview-results.ts";
export { readOrder, readScore, readState, resultOf } from "./text/results.ts";
export { cardNumbersOf } from "./sync/card-numbers.ts";
export { type GivenRating, ratingsFromResults, readRatingsTable } from "./guess/ratings-file.ts";
export { retryAfterMs } from "./feed/retry-after.ts";
export { incomingOf, type KnownLayout, layoutKey, withLayout } from "./statements/known-layouts.ts";
export { enterStatement, statementBody } from "./statements/send-statement.ts";
export { type Competition, competitionOf, competitionsAt } from "./feed/competitions.ts";
export { previewCompetition } from "./feed/preview-competition.ts";
export { withResults } from "./sync/with-results.ts";
