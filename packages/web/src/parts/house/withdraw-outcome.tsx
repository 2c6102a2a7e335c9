import type { Game } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, notices, offer } from "../../page/client.ts";
import { isUndecided } from "../../trading/desk-markets.ts";
import { formText } from "../../input/form-text.ts";
import { strings } from "../../strings/staff.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Choice } from "../controls/field.tsx";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import { VoidPreview } from "./void-preview.tsx";
import { ANY_REASON } from "../staff/summary.tsx";

const words = strings.admin;
const PERCENTS = Array.from({ length: 18 }, (_, step) => `${5 + step * 5}%`);
const DEDUCTIONS = {
  rule4: words.rule4,
  "0%": words.noDeduction,
  ...Object.fromEntries(PERCENTS.map((percent) => [percent, percent])),
};

const running = (game: Game) => game.outcomes.filter((outcome) => !outcome.withdrawn);

/** Takes a runner that does not start out of one game. The book takes it out of the race's other markets too. */
export function WithdrawButton({ markets }: { markets: readonly Game[] }) {
  const [toWin] = markets
    .filter((game) => isUndecided(game) && (game.type ?? "outright") === "outright")
    .sort((a, b) => (a.places ?? 1) - (b.places ?? 1));
  if (!toWin || running(toWin).length <= (toWin.places ?? 1) + 1) return null;
  return (
    <DialogButton
      text={words.withdrawOutcome}
      dialog={(close) => <WithdrawDialog game={toWin} onClose={close} />}
    />
  );
}

function WithdrawDialog({ game, onClose }: { game: Game; onClose: () => void }) {
  const { id, fixtureId, strategy = "ratio/pre" } = game;
  const isQuoted = strategy === "quoted";
  const canDeduct = /^(quoted|ratio)/.test(strategy);
  const [asked, setAsked] = useState({ outcome: "", chosen: isQuoted ? "rule4" : "0%" });
  const runners = Object.fromEntries(running(game).map(({ key, label }) => [key, label]));
  const deduction: number | "rule4" = asked.chosen === "rule4" ? "rule4" : Number.parseInt(asked.chosen, 10);
  const terms = { outcome: asked.outcome, ...(deduction !== 0 && { deduction }) } as const;
  const { value: preview, problem } = usePreview(
    JSON.stringify(asked),
    asked.outcome === ""
      ? null
      : () =>
          commands.call("POST /api/games/:id/withdraw", {
            params: { id },
            query: { dryRun: "true" },
            body: { ...terms, reason: words.withdrawOutcome, force: true },
          }),
  );
  const withdraw = ({ reason, shown, force }: ActionInput) => {
    const body = { ...terms, reason, ...shown, ...(force && { force }) };
    return commands.call("POST /api/games/:id/withdraw", { params: { id }, query: {}, body });
  };
  return (
    <ActionDialog
      title={words.withdrawOutcome}
      action={words.withdrawConfirm}
      route="POST /api/games/:id/withdraw"
      draft={() => (asked.outcome === "" ? null : { id, body: { ...terms, reason: ANY_REASON } })}
      hint={words.withdrawHint}
      isDangerous
      isPublic
      send={(entered) => (asked.outcome === "" ? words.withdrawPick : withdraw(entered))}
      onInput={(form) =>
        setAsked({ outcome: formText(form, "outcome"), chosen: formText(form, "deduction") || "0%" })
      }
      onDone={() => {
        notices.show("good", words.outcomeWithdrawn(runners[asked.outcome] ?? "", isQuoted));
        void (fixtureId === undefined ? offer.readGame(id) : offer.readFixture(fixtureId));
      }}
      onClose={onClose}
    >
      <Choice
        name="outcome"
        label={strings.columns.outcome}
        choices={{ "": words.withdrawPick, ...runners }}
      />
      {canDeduct && (
        <Choice name="deduction" label={words.deduction} choices={DEDUCTIONS} initial={asked.chosen} />
      )}
      {preview && "voided" in preview && <VoidPreview voiding={preview} />}
      {!preview && asked.outcome !== "" && <Pending problem={problem} />}
    </ActionDialog>
  );
}
