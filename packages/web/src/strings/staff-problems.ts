// Sentences for refusals, as admins and operators read them.
import { factNumber, type Problem } from "@quorumbook/client";
import { refusalInWords } from "@quorumbook/server-kit/text";
import { formatMoney } from "../text/money.ts";
import { problems } from "./problems.ts";

const SENTENCES = new Map(
  Object.entries({
    ...problems.problems,
    preview_stale:
      "Bets, cash-outs or the match have changed since the preview. Check the new figures, or suspend betting first.",
    prices_out_of_date: "These prices predate the last match event. The market reopens once it is repriced.",
    not_verified: "This customer is not verified yet. Verify them in their file or in the inbox first.",
    no_fit: "The model cannot fit these prices.",
    drawn_game: "This result can only be decided by a random draw using the parties' seeds.",
    bet_not_found: "No bet found with that number.",
    already_settled: "A different result has already been recorded. Enter a reason to correct it.",
    second_person_required: "Pending: a second admin must approve this.",
    house_underfunded: "The house cannot cover this amount. Reduce it, or add funds on the House page.",
  }),
);

export function problemText(problem: Problem): string {
  const { code, detail, facts } = problem;
  if (code === "in_notice") return "";
  if (code === "changed_meanwhile") return `${detail} Save again to replace that, or cancel to keep it.`;
  if (code === "margin_exceeded") {
    return `The liability on this market would exceed its reserve by ${formatMoney(factNumber(problem, "excess") ?? 0)}.`;
  }
  // The server's sentence says which right is missing.
  const own = code === "forbidden" ? undefined : SENTENCES.get(code);
  return own ?? refusalInWords({ detail, errors: facts["errors"] });
}
