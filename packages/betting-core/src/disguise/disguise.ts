// Makes a copy of a book and of its next command in which every text is an alias, for a bug report. It works on the rows
// of a snapshot, so a new table or field is disguised without a line here. Binary pages have only numbers.

import { BookState } from "../all-features/book-state.ts";
import type { Command } from "../all-features/commands.ts";
import type { Book } from "../book.ts";
import type { RecallGame } from "../features/archive/recall-game.ts";
import { textHashOf } from "../features/archive/store-segment.ts";
import { isOutdated, stampOf } from "../features/inbox/stamp.ts";
import { RECOVERED, REFERENCES } from "../features/payments/references-table.ts";
import { internals } from "../invariants.ts";
import { fromHex, toHex } from "../kernel/base/hash/hex.ts";
import { sha256 } from "../kernel/base/hash/sha256.ts";
import { type NumberedBet, plainBetOf } from "../kernel/bets/numbered-bet.ts";
import { readSnapshot } from "../kernel/snapshot/decode-snapshot.ts";
import { type BookSnapshot, freezeBook } from "../kernel/snapshot/encode-snapshot.ts";
import { SECTION } from "../kernel/snapshot/snapshot-header.ts";
import type { BookOptions } from "../kernel/state.ts";
import { Aliases } from "./aliases.ts";
import { hidePicks, withoutPick } from "./hide-picks.ts";

/** The book stays as it is. The copy decides the command in the same way, unless that depends on the letters of a text. */
export async function disguise(
  book: Book,
  logged: Command | NumberedBet,
  options: BookOptions = {},
): Promise<{ readonly snapshot: BookSnapshot; readonly command: Command }> {
  const original = internals(book);
  const plain = logged.type === "placeBet" ? plainBetOf(original, logged) : logged;
  const aliases = new Aliases();
  addNames(aliases, original, plain);
  if (plain.type === "revealSeed")
    aliases.set(commitmentOf(plain.seed), commitmentOf(aliases.of(plain.seed)));
  const recalled = plain.type === "recallGame" ? addRecall(aliases, original, plain) : undefined;
  const command = aliases.in(withoutPick(original, plain));
  const copy = await readSnapshot(freezeBook(original).encode(), new BookState(options), {
    rewrite: rewriter(aliases, original),
  });
  renewStamps(original, copy);
  hidePicks(copy);
  if (recalled !== undefined) renewPlace(copy, recalled.gameId, recalled.text, aliases.of(recalled.text));
  return { snapshot: freezeBook(copy), command };
}

function rewriter(aliases: Aliases, state: BookState): (section: number, text: string) => string {
  const references = new Map(
    [REFERENCES, RECOVERED].map(({ section, tag }) => [section, referenceRewriter(aliases, state, tag)]),
  );
  return (section, text) => {
    if (section === SECTION.names) return aliases.of(text);
    const row = JSON.parse(text) as [unknown, ...unknown[]];
    const rewrite = references.get(section);
    if (rewrite !== undefined) return JSON.stringify([row[0], rewrite(row[1] as number[])]);
    // A row of the archive begins with its kind.
    return JSON.stringify(
      section === SECTION.archive ? [row[0], ...aliases.in(row.slice(1))] : aliases.in(row),
    );
  };
}

/** A short reference could be guessed from its hash. So the table gets the hash of its alias, or the payment's number. */
function referenceRewriter(
  aliases: Aliases,
  { hasher }: BookState,
  tag: number,
): (cells: number[]) => number[] {
  const hashOf = (text: string): number[] => {
    const { low, high } = hasher.start(tag).text(text).finish();
    return [low, high];
  };
  let known: Map<string, string> | undefined;
  return (cells) => {
    known ??= new Map(Array.from(aliases.all, ([text, alias]) => [hashOf(text).join(), alias]));
    const rewritten: number[] = [];
    for (let at = 0; at < cells.length; at += 3) {
      const payment = cells[at + 2] as number;
      rewritten.push(...hashOf(known.get(cells.slice(at, at + 2).join()) ?? `payment ${payment}`), payment);
    }
    return rewritten;
  };
}

function addNames(aliases: Aliases, { competitions, fixtures, teams }: BookState, command: Command): void {
  const named: {
    readonly competition?: string | undefined;
    readonly participants?: readonly string[] | undefined;
  }[] = Array.from(fixtures.entries(), ([, fixture]) => fixture);
  if (command.type === "putFixture" || command.type === "renameFixture") named.push(command);
  for (const [, { name }] of competitions.entries()) aliases.addCompetition(name);
  for (const [, { name }] of teams.entries()) aliases.addTeam(name);
  for (const { competition = "", participants = [] } of named) {
    aliases.addCompetition(competition);
    for (const name of participants) aliases.addTeam(name);
  }
  if (command.type === "joinTeams" || command.type === "partTeam") aliases.addTeam(command.name ?? "");
  if (command.type === "rateTeams") for (const { name } of command.ratings) aliases.addTeam(name);
  if (command.type === "setCompetition") aliases.addCompetition(command.name ?? "");
}

function commitmentOf(seed: string): string {
  return toHex(sha256(fromHex(seed) ?? new Uint8Array(0)));
}

/** A recall brings a game as JSON, and its bets as numbers. @returns the game, if its text has come in one part */
function addRecall(aliases: Aliases, state: BookState, command: RecallGame) {
  const { gameId } = command;
  const parts = [...(state.archive.recalling.get(gameId) ?? []), command];
  const text = parts[0]?.text ?? "";
  try {
    aliases.set(text, JSON.stringify(aliases.in(JSON.parse(text))));
  } catch {
    return undefined;
  }
  for (const { bets = "" } of parts) if (/^[A-Za-z\d+/]{64,}=*$/.test(bets)) aliases.set(bets, bets);
  return { gameId, text };
}

/** The book takes an archived game back only if it has the stored hash. */
function renewPlace(state: BookState, gameId: number, text: string, alias: string): void {
  if (!state.games.isArchived(gameId)) return;
  const place = state.archive.places.of(gameId);
  const sum = textHashOf(state, alias);
  sum.add(place);
  sum.remove(textHashOf(state, text));
  state.archive.places.set(gameId, { ...place, low: sum.low, high: sum.high });
}

/** The stamp of a request for approval is a hash over names. One that was current stays so. */
function renewStamps(original: BookState, copy: BookState): void {
  for (const [row, before] of original.approvals.entries()) {
    const request = copy.approvals.get(row);
    if (request?.watched !== undefined && !isOutdated(original, before))
      copy.approvals.put(row, { ...request, stamp: stampOf(copy, request.watched) });
  }
}
