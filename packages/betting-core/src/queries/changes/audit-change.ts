// What a row of the audit log says in the list of changes. Most rows say nothing there, and none gives its actor or reason.

import type { BookState } from "../../all-features/book-state.ts";
import type { AuditAction, AuditView } from "../../all-features/declared.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import type { ChangeContent, ChangedGame } from "./change.ts";
import { unlessDeleted } from "./unless-deleted.ts";

type Row = AuditView & { readonly after: AuditFacts };

const CONTENTS: Partial<Record<AuditAction, (row: Row, state: BookState) => ChangeContent | undefined>> = {
  createGame: openedGame,
  // The return of a subsidy has a row with this action too.
  fundQuestion: (row, state) => (row.after["status"] === "open" ? openedGame(row, state) : undefined),
  settleGame: (row) => ({ type: "gameSettled", game: resultIn(row) }),
  resettleGame: (row) => ({ type: "gameCorrected", game: resultIn(row) }),
  voidGame: ({ gameId }) => ({ type: "gameVoided", game: { id: gameId! } }),
  withdrawOutcome: ({ gameId, after: { outcome, deduction } }) => ({
    type: "outcomeWithdrawn",
    game: { id: gameId!, withdrawn: outcome as string, ...(typeof deduction === "number" && { deduction }) },
  }),
  recordFacts({ fixtureId, before, after }) {
    if (typeof after["facts"] !== "string" || after["facts"] === before?.["facts"]) return undefined;
    const facts = factsIn(after["facts"]);
    return facts.state === "postponed"
      ? undefined
      : { type: "fixtureResult", fixture: { id: fixtureId!, facts } };
  },
  withdrawRunner: ({ fixtureId, before, after: { deduction } }) => ({
    type: "runnerWithdrawn",
    fixture: {
      id: fixtureId!,
      withdrawn: before!["participant"] as number,
      ...(typeof deduction === "number" && { deduction }),
    },
  }),
  confirmPayment: paidWithdrawal,
  enterPayment: paidWithdrawal,
  recoverPayment: paidWithdrawal,
  // The ticks that set the balances have rows with this action too.
  startSeason: ({ after: { season } }) =>
    typeof season === "number" ? { type: "seasonStarted", season } : undefined,
  nameBook: () => ({ type: "bookRestored" }),
};

export function auditChange(state: BookState, row: AuditView): ChangeContent | undefined {
  return CONTENTS[row.action]?.({ ...row, after: row.after ?? {} }, state);
}

function openedGame({ gameId }: Row, { games }: BookState): ChangeContent {
  const text = unlessDeleted(() => games.get(gameId!)?.text);
  return {
    type: "gameOpened",
    game: { id: gameId!, ...(text && { question: text.question, outcomes: text.labels }) },
  };
}

function resultIn({ gameId, after: { winner, winners, grades } }: Row): ChangedGame {
  const id = gameId!;
  if (typeof grades === "string") return { id, grades: grades.split(" ") as Grade[] };
  if (typeof winners === "string") return { id, winners: winners.split(" ") };
  return typeof winner === "string" ? { id, winner } : { id, push: true };
}

/** The customer's balance fell when they asked for the money, so the ledger does not show when it left the house. */
function paidWithdrawal({
  userId,
  after: { paymentId, kind, state, amount },
}: Row): ChangeContent | undefined {
  if (kind !== "withdrawal" || state !== "confirmed") return undefined;
  return {
    type: "withdrawalPaid",
    payment: { id: paymentId as number, userId: userId!, amount: amount as number },
  };
}

const SCORES = {
  "": "score",
  "half-time": "halfTime",
  "after overtime": "scoreAfterOvertime",
  sets: "sets",
} as const;

/** Reads what `factsText` has written. That text is in the digest, so its form cannot change. */
export function factsIn(text: string): Facts {
  const [state, ...parts] = text.split(", ");
  const facts: Record<string, unknown> = { state };
  for (const part of parts) {
    const [, name = "", value = ""] = /^(\D*?) ?(\d.*)?$/.exec(part)!;
    if (name in SCORES) facts[SCORES[name as keyof typeof SCORES]] = value.split("-").map(Number);
    else if (name === "order")
      facts[name] = value === "" ? [] : value.split(" ").map((tied) => tied.split("=").map(Number));
    else facts[name] = value === "" ? true : Number(value);
  }
  return facts as unknown as Facts;
}
