// The book's freezes in the words that the inbox, `check` and the mail share.
import type { Book, FreezeView, FrozenSubject } from "@quorumbook/betting-core";
import { type Item, itemOf } from "@quorumbook/server-kit";
import { timeToWire } from "../../contract/times.ts";
import type { FreezeAnswer } from "./contract.ts";

const RESTORE =
  "Run quorumbook verify on a copy of a node's folder. If it finds the mismatch too, restore to a time before it. If not, release the payouts in the inbox.";

/**
 * One entry can freeze several subjects, which are released together.
 *
 * @param withFigures the text of a mismatch has the house's sums
 */
export function freezeAnswers(book: Book, withFigures = true): FreezeAnswer[] {
  return [...Map.groupBy(book.freezes(), ({ index }) => index).values()].map((freezes) => {
    const { index, at, command, actor, reason, isUntried } = freezes[0] as FreezeView;
    const subjects = freezes.map(({ subject }) => subject);
    const effects = [...new Set(subjects.map((subject) => effectOf(book, subject)))].join(" ");
    const cause = isUntried
      ? `Entry ${index} (${command}) was not tried, because that rule keeps failing.`
      : `A rule failed on entry ${index} (${command}).`;
    const mismatch = withFigures ? (reason ?? "") : "an admin can see the figures";
    const text = command === "stopPayouts" ? moneyFaultText(mismatch) : `${cause} ${effects}`;
    return { id: index, at: timeToWire(at), command, by: actor, subjects, text };
  });
}

export function moneyFaultText(reason: string): string {
  return `The money does not add up: ${reason}. All payouts have stopped.`;
}

/** @param moneyFault what this node's own count has found, which the book may not have recorded yet */
export function judgeFreezes(book: Book, moneyFault: string | undefined): Item[] {
  const freezes = freezeAnswers(book);
  const reason = book.freezes().find(({ command }) => command === "stopPayouts")?.reason ?? moneyFault;
  const bugs = freezes
    .filter(({ command }) => command !== "stopPayouts")
    .map(({ id, text }) =>
      itemOf(
        "freeze",
        text,
        `Send the maintainers the file from quorumbook bug-report ${id}. After an upgrade has fixed the bug, run quorumbook unfreeze ${id} --reason TEXT.`,
        id,
      ),
    );
  return reason === undefined ? bugs : [itemOf("money-differs", moneyFaultText(reason), RESTORE), ...bugs];
}

function effectOf(book: Book, subject: FrozenSubject): string {
  switch (subject.kind) {
    case "match": {
      const name = book.fixture(subject.id)?.name;
      return `Match ${subject.id}${name === undefined ? "" : ` (${name})`} is frozen.`;
    }
    case "market":
      return `Market ${subject.id} is frozen.`;
    case "multiple":
      return `Accumulator ${subject.id} is frozen.`;
    case "payment":
      return `Payment ${subject.id} is frozen.`;
    case "feed":
      return "The reports of one feed are refused.";
    case "account":
      return `The account of customer ${subject.userId} is frozen.`;
    case "import":
      return `The import of the match ${subject.ref} is refused.`;
    case "payouts":
      return "All payouts have stopped.";
    case "task":
    case "book":
      break;
  }
  return "All bets and payouts have stopped.";
}
