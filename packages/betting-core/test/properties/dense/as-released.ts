// A life of a released version runs on the previous release too. Today's book must decide the same and show the
// same, although it may show more.

import { deepStrictEqual, equal } from "node:assert/strict";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { releasedLibrary, storedText } from "../../../../../test/released/releases.ts";
import { atOnce } from "../../../src/features/positions/steps.ts";
import type * as Core from "../../../src/index.ts";
import { CUSTOMERS, FIXTURES, type Stage, type Watcher } from "./stage.ts";

const RELEASED = await releasedLibrary<typeof Core>("betting-core");
const { version } = JSON.parse(storedText(PREVIOUS_RELEASE, "commands.json")) as { version: number };

export function asReleased(stage: Stage): Watcher {
  const beside = `Compared with ${PREVIOUS_RELEASE},`;
  let twin =
    stage.lastVersion <= version ? RELEASED.createBook(undefined, { archive: stage.files }) : undefined;
  return {
    afterEntry({ command, entry, applied, failure }) {
      if (twin === undefined) return;
      let before: Core.Applied;
      try {
        before = failure === undefined ? twin.apply(command, entry) : twin.setAside(command, entry, failure);
      } catch {
        // No book of the release has got past this entry, so it has promised nothing from here on.
        twin = undefined;
        return;
      }
      includes(applied, before, `${beside} the entry`);
      if (stage.book.digest() !== twin.digest())
        deepStrictEqual(stage.book.digestParts(), twin.digestParts());
    },
    afterQuestion(question, answer) {
      if (twin !== undefined) includes(answer, question(twin), `${beside} the answer`);
    },
    atEnd() {
      if (twin !== undefined) includes(viewsOf(stage.book), viewsOf(twin), `${beside} the book`);
    },
  };
}

function viewsOf(book: Core.Book) {
  const all = { limit: 200 };
  return {
    totals: [book.totals(), book.multiples.totals()],
    games: book.games(all),
    fixtures: FIXTURES.map((id) => book.fixture(id)),
    audit: book.audit(all),
    house: book.houseStatement(all),
    seasons: book.club.seasons().map(({ number }) => book.club.table(number)),
    customers: CUSTOMERS.map((userId) => ({
      account: book.account(userId),
      statement: book.transactions(userId, all),
      betting: atOnce(book.winners.customer(userId, 0)),
      singles: book.bets({ userId, ...all }),
      multiples: book.multiples.list({ userId, ...all }),
    })),
  };
}

/** Fails unless today's value has all that the released one has. The words of a refusal may change. */
function includes(present: unknown, before: unknown, path: string): void {
  if (typeof before !== "object" || before === null || typeof present !== "object" || present === null)
    return equal(present, before, `${path} is ${String(present)}, and was ${String(before)}`);
  if (Array.isArray(before)) includes((present as unknown[]).length, before.length, `${path}.length`);
  for (const [name, value] of Object.entries(before)) {
    if (name !== "reason" || !("code" in before))
      includes(Reflect.get(present, name), value, `${path}.${name}`);
  }
}
