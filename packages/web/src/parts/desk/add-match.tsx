import type { Answer, FixtureToImport, ImportItem } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, notices } from "../../client.ts";
import { formText } from "../../input/form-text.ts";
import { parseOdds } from "../../input/typed-figures.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { Checkbox, Field } from "../controls/field.tsx";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";

const words = strings.addMatch;

/** One match by a form. Its prices become a model, which opens all the usual markets. */
export function AddMatchDialog({ onDone, onClose }: { onDone: () => void; onClose: () => void }) {
  const [warnedOf, setWarnedOf] = useState("");
  const send = async ({ form, key }: ActionInput): Promise<Answer<unknown> | string> => {
    // The same input has the same key, and so the same ref: a repeat adds no second match.
    const fixture = fixtureOf(form, `desk-${key}`.slice(0, 40));
    if (typeof fixture === "string") return fixture;
    const match = JSON.stringify([fixture.participants, fixture.startsAt]);
    const preview = await commands.importFixtures([fixture], { dryRun: true });
    if (!preview.ok) return preview;
    const [item] = preview.value.items;
    if (item?.result === "created" && item.warnings?.includes("duplicate") && warnedOf !== match) {
      setWarnedOf(match);
      return words.duplicate;
    }
    const answer = refusalOf(item) ?? (await commands.importFixtures([fixture]));
    return (typeof answer === "object" && answer.ok && refusalOf(answer.value.items[0])) || answer;
  };
  return (
    <ActionDialog
      title={words.title}
      action={words.confirm}
      hint={words.hint}
      reason="none"
      isWide
      send={send}
      onDone={() => {
        notices.show("good", words.added);
        onDone();
      }}
      onClose={onClose}
    >
      <div class="form-pair">
        {(["home", "away", "competition"] as const).map((name) => (
          <Field key={name} name={name} label={words.fields[name]} required />
        ))}
        <TimeInput name="startsAt" label={strings.columns.start} required />
      </div>
      <div class="form-pair">
        {(["homeOdds", "drawOdds", "awayOdds", "over25", "under25"] as const).map((name) => (
          <Field
            key={name}
            name={name}
            label={words.fields[name]}
            inputMode="decimal"
            required={name.endsWith("Odds")}
          />
        ))}
      </div>
      <Checkbox name="inPlay" label={strings.desk.takesBetsInPlay} initial />
    </ActionDialog>
  );
}

function refusalOf(item: ImportItem | undefined): string | undefined {
  return item?.result === "refused" ? problemText({ ...item, status: 400, facts: item }) : undefined;
}

/** @returns the match, or a sentence that says what is wrong */
function fixtureOf(form: FormData, ref: string): FixtureToImport | string {
  const text = (name: keyof typeof words.fields) => formText(form, name).trim();
  const result = (["homeOdds", "drawOdds", "awayOdds"] as const).flatMap(
    (name) => parseOdds(text(name)) ?? [],
  );
  const total = (["over25", "under25"] as const).flatMap((name) => parseOdds(text(name)) ?? []);
  const hasTotal = text("over25") + text("under25") !== "";
  if (result.length < 3 || (hasTotal && total.length < 2)) return strings.notOdds;
  return {
    ref,
    competition: text("competition"),
    participants: [text("home"), text("away")],
    startsAt: "",
    ...formTime(form, "startsAt"),
    inPlay: form.has("inPlay"),
    model: {
      from: [
        { type: "1x2", odds: result },
        ...(hasTotal ? [{ type: "total", line: 2.5, odds: total } as const] : []),
      ],
    },
  };
}
