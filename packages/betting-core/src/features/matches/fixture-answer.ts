// The answer of a command that changes a fixture, or finds it as asked.

import type { Decided } from "../../kernel/apply/declaration.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Changed } from "../../kernel/apply/answers.ts";

export type FixtureAnswer = Changed & { readonly fixtureId: number };

export function fixtureChanged(
  _state: BookState,
  { fixtureId }: { readonly fixtureId: number },
  { reference }: Decided,
): FixtureAnswer {
  return { fixtureId, changed: reference === 1 };
}
