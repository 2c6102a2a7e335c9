// The result of repeating a draw, in one sentence. It says "right" only after every check has passed.
import { verifyDraw } from "@quorumbook/betting-core";
import type { Game, Outcome } from "@quorumbook/client";
import type { ClosingVerdict } from "../stores/draw-check.ts";
import { drawWords as words } from "../strings/draws.ts";
import type { DrawValues } from "./draw-claim.ts";

export interface ShownVerdict {
  /** `open`: the draw cannot be judged yet. */
  readonly tone: "good" | "bad" | "open";
  readonly title: string;
  readonly text: string;
}

export type DrawnGame = Pick<Game, "id" | "status" | "winner"> & {
  readonly outcomes: readonly Pick<Outcome, "key" | "label">[];
};

/**
 * @param game    whose draw it is said to be; none for the reader's own values
 * @param closing whether the house has signed the history that was mixed in; null while that is being checked
 */
export function drawVerdict(
  values: DrawValues,
  game: DrawnGame | undefined,
  closing: ClosingVerdict | null,
): ShownVerdict {
  if (game && values.gameId !== game.id) {
    return { tone: "bad", title: words.otherGame(values.gameId), text: words.wrongText };
  }
  const verdict = verifyDraw(values);
  if (!verdict.valid) {
    if (game?.status === "voided") return { tone: "open", title: words.voided, text: words.voidedText };
    const tone = verdict.fault === "incomplete" ? "open" : "bad";
    return { tone, title: words.faults[verdict.fault], text: words.faultTexts[verdict.fault] };
  }
  const drawn = labelOf(verdict.winner, game);
  // Compare with the winner that was paid, not with the one that the values claim.
  const paidWinner = game?.winner ?? values.winner;
  if (paidWinner !== undefined && paidWinner !== verdict.winner) {
    return { tone: "bad", title: words.wrong(labelOf(paidWinner, game), drawn), text: words.wrongText };
  }
  if (closing === "unsigned" || closing === "other-key") {
    return { tone: "bad", title: words.notSigned[closing], text: words.closing[closing] };
  }
  if (closing !== "signed") {
    const text = closing === null ? words.checking : words.closing[closing];
    return { tone: "open", title: words.gives(drawn), text };
  }
  return game?.winner === undefined
    ? { tone: "good", title: words.gives(drawn), text: words.givesText }
    : { tone: "good", title: words.right(drawn), text: words.rightText };
}

function labelOf(key: string, game: DrawnGame | undefined): string {
  const label = game?.outcomes.find((outcome) => outcome.key === key)?.label;
  return label ?? words.outcomeOf(Number(key.slice("opt".length)));
}
