// An edit is made from values that its sender has read. It can name the log index of that reading, and is then refused if
// another edit has come between. The book stores no key for that refusal, so the sender can read again and repeat it.

import type { BookState } from "../../all-features/book-state.ts";
import type { AnyCommand } from "../../kernel/apply/declaration.ts";
import { added, type Layout, number } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { AuditRow } from "../../kernel/views.ts";

/** A command that replaces values. */
export interface BasedOn {
  /** The log index at which the sender has read them; from version 10 on. */
  readonly basedOn?: number;
}

export const basedOn: Layout<number | undefined> = added(SINCE.edits, number);

/** The fields by which an edit names what it changes. Edits of the rules and of teams have none of them. */
interface Edit extends AnyCommand, BasedOn {
  readonly userId?: string;
  readonly gameId?: number;
  readonly fixtureId?: number;
  readonly ref?: string;
}

/** Every edit that changes something has a row in the audit log. O(rows since `basedOn`). */
export function refuseOvertaken(state: BookState, command: AnyCommand): Rejection | undefined {
  const edit: Edit = command;
  if (edit.basedOn === undefined) return undefined;
  const { audit } = state;
  const fixtureId = fixtureOf(state, edit);
  for (let place = audit.count; place > audit.floor; place--) {
    const row = audit.get(place);
    if (row.index <= edit.basedOn) break;
    if (concerns(row, edit, fixtureId)) return invalid("basedOn", "is older than another change");
  }
  return undefined;
}

function fixtureOf({ fixtures, games }: BookState, { fixtureId, ref, gameId }: Edit): number | undefined {
  if (ref !== undefined) return fixtures.find(ref)?.id;
  const game = gameId === undefined || games.isArchived(gameId) ? undefined : games.get(gameId);
  return game === undefined ? fixtureId : fixtures.of(game)?.id;
}

/** Several commands change a fixture's times and limits, so any row of the same fixture counts. */
function concerns(row: AuditRow, { type, gameId, userId }: Edit, fixtureId: number | undefined): boolean {
  if (fixtureId !== undefined && row.fixtureId !== undefined) return row.fixtureId === fixtureId;
  return (
    row.action === type &&
    (gameId === undefined || row.gameId === gameId) &&
    (userId === undefined || row.userId === userId)
  );
}
