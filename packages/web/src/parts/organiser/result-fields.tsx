// The inputs of a row. They stand outside the form that saves them, so that a row can open dialogs of its own.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Fixture } from "@quorumbook/client";
import type { ScoreName, TypedResult } from "../../club/typed-result.ts";
import { sportOf } from "../../matches/play.ts";
import { organiser } from "../../strings/organiser.ts";

export const RESULTS_FORM = "round-results";

const words = organiser.results;

export interface FieldProps {
  readonly match: Fixture;
  readonly typed: TypedResult;
  readonly isLocked: boolean;
  readonly onType: (change: Partial<TypedResult>) => void;
}

export function ScorePair({ name, match, typed, isLocked, onType }: FieldProps & { name: ScoreName }) {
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
          onInput={({ currentTarget }) => onType({ [name]: typed[name].with(side, currentTarget.value) })}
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
