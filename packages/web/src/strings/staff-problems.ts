// Sentences for refusals, as admins and operators read them.
import { factNumber, type Problem } from "@quorumbook/client";
import { refusalInWords } from "@quorumbook/server-kit/text";
import { formatMoney } from "../text/money.ts";
import { problems } from "./problems.ts";

const SENTENCES = new Map(
  Object.entries({
    ...problems.problems,
    preview_stale:
      "The bets have changed since the preview. Check the new figures, or suspend betting first.",
    prices_out_of_date: "Its prices are from before the last event. It opens when it gets new ones.",
    no_fit: "No plausible match has these prices.",
    drawn_game: "This result is drawn by lot. Only the parties' seeds decide it.",
    bet_not_found: "There is no bet of this number.",
    already_settled: "Another result is recorded already. A correction needs a reason.",
    second_person_required: "Not done yet: a second admin must approve this.",
    house_underfunded: "The house cannot cover this amount. Lower it, or add money on the page “House”.",
  }),
);

export function problemText(problem: Problem): string {
  const { code, detail, facts } = problem;
  if (code === "margin_exceeded") {
    return `After this, the house could lose more on the market than its reserve: ${formatMoney(factNumber(problem, "excess") ?? 0)} more.`;
  }
  // The server's sentence says which right is missing.
  const own = code === "forbidden" ? undefined : SENTENCES.get(code);
  return own ?? refusalInWords({ detail, errors: facts["errors"] });
}
