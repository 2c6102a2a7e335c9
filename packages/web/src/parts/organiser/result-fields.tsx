// The inputs of a row. They stand outside the form that saves them, so that a row can open dialogs of its own.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Fixture } from "@quorumbook/client";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ScoreName, TypedResult } from "../../club/typed-result.ts";
import { ScoreKeys } from "../../input/score-keys.ts";
import { sportOf } from "../../matches/play.ts";
import { organiser } from "../../strings/organiser.ts";

export const RESULTS_FORM = "round-results";

const words = organiser.results;
const keys = new ScoreKeys(`:is(input, select)[form="${RESULTS_FORM}"]`);

export interface FieldProps {
  readonly match: Fixture;
  readonly typed: TypedResult;
  readonly isLocked: boolean;
  readonly onType: (change: Partial<TypedResult>) => void;
}

export function ScorePair({ name, match, typed, isLocked, onType }: FieldProps & { name: ScoreName }) {
  const filled = useRef<HTMLInputElement | undefined>(undefined);
  // A score may bring up further fields, such as who goes through, so the focus moves once they are drawn.
  useLayoutEffect(() => {
    if (filled.current) keys.typed(filled.current, SPORT[sportOf(match)].isLowScoring);
    filled.current = undefined;
  });
  const type = (side: number, field: HTMLInputElement): void => {
    if (!/^\d*$/.test(field.value)) return void (field.value = typed[name][side] ?? "");
    if (field.value !== "") filled.current = field;
    onType({ [name]: typed[name].with(side, field.value) });
  };
  return (
    <span class="score-pair">
      {match.participants.map((team, side) => (
        <input
          key={team}
          form={RESULTS_FORM}
          aria-label={words.fieldOf[name](team)}
          inputMode="numeric"
          autocomplete="off"
          maxLength={3}
          readOnly={isLocked}
          value={typed[name][side]}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onKeyDown={keys.onKeyDown}
          onPointerDown={keys.onPointerDown}
          onInput={({ currentTarget }) => type(side, currentTarget)}
        />
      ))}
    </span>
  );
}

export function WinnerChoice({ match, typed, isLocked, onType }: FieldProps) {
  const question = match.knockOut ? words.through : words.whoWon;
  return (
    <label>
      {question}
      <select
        form={RESULTS_FORM}
        disabled={isLocked}
        onKeyDown={keys.onKeyDown}
        value={typed.winner}
        onChange={({ currentTarget }) => onType({ winner: currentTarget.value })}
      >
        <option value="">{organiser.question.choose}</option>
        {match.participants.map((team, side) => (
          <option key={team} value={side + 1}>
            {team}
          </option>
        ))}
        {!match.knockOut && SPORT[sportOf(match)].draws !== "never" && (
          <option value="draw">{words.drawn}</option>
        )}
      </select>
    </label>
  );
}
