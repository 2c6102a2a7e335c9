import type { Answer, Game } from "@quorumbook/client";
import { commands, games, notices, rules } from "../../client.ts";
import { isUndecided } from "../../format/desk-markets.ts";
import { formText } from "../../format/form-text.ts";
import { strings } from "../../strings/staff.ts";
import { Choice } from "../controls/field.tsx";
import { ActionButton, type ActionInput } from "../staff/action-dialog.tsx";

const words = strings.admin;
const PERCENTS = Array.from({ length: 18 }, (_, step) => `${5 + step * 5}%`);
const DEDUCTIONS = {
  rule4: words.rule4,
  "0%": words.noDeduction,
  ...Object.fromEntries(PERCENTS.map((percent) => [percent, percent])),
};

/** Takes a runner that does not start out of one game, or out of all markets of a race. */
export function WithdrawButton({ markets }: { markets: readonly Game[] }) {
  const races = markets
    .filter((game) => isUndecided(game) && (game.type ?? "outright") === "outright")
    .sort((a, b) => (a.places ?? 1) - (b.places ?? 1));
  const running = (game: Game) => game.outcomes.filter((outcome) => !outcome.withdrawn);
  if (!races.some((game) => running(game).length > (game.places ?? 1) + 1)) return null;
  const runners = Object.fromEntries(races.flatMap(running).map(({ key, label }) => [key, label]));
  const isQuoted = races.some(({ strategy }) => strategy === "quoted");
  const canDeduct =
    rules.value?.version !== 1 &&
    races.every(({ strategy = "ratio/pre" }) => /^(quoted|ratio)/.test(strategy));
  return (
    <ActionButton
      title={words.withdrawOutcome}
      action={words.withdrawConfirm}
      hint={words.withdrawHint}
      isDangerous
      send={(entered) => withdraw(races, entered)}
      onDone={(key) => notices.show("good", words.outcomeWithdrawn(runners[key] ?? key, isQuoted))}
    >
      <Choice
        name="outcome"
        label={strings.columns.outcome}
        choices={{ "": words.withdrawPick, ...runners }}
      />
      {canDeduct && (
        <Choice
          name="deduction"
          label={words.deduction}
          choices={DEDUCTIONS}
          initial={isQuoted ? "rule4" : "0%"}
        />
      )}
    </ActionButton>
  );
}

/** Rule 4 goes by the odds to win, so the first market's deduction holds for the place markets too. */
async function withdraw(
  races: readonly Game[],
  { form, reason, force, key }: ActionInput,
): Promise<Answer<string> | string> {
  const outcome = formText(form, "outcome");
  if (outcome === "") return words.withdrawPick;
  const chosen = formText(form, "deduction") || "0";
  let deduction: number | "rule4" = chosen === "rule4" ? chosen : Number.parseInt(chosen, 10);
  const runnerIn = ({ outcomes }: Game) => outcomes.find((one) => one.key === outcome);
  for (let game of races) {
    if (!runnerIn(game)?.withdrawn) {
      const answer: Answer<Game> = await commands.withdrawOutcome(
        game.id,
        outcome,
        reason,
        force,
        `${key}-${game.id}`,
        deduction,
      );
      if (!answer.ok) return answer;
      game = answer.value;
      games.put(game);
    }
    if (deduction === "rule4") deduction = runnerIn(game)?.deduction ?? 0;
  }
  return { ok: true, value: outcome, index: 0 };
}
