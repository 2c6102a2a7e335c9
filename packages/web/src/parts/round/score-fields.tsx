import { SPORT } from "@quorumbook/betting-core/internal";
import type { RoundMatch } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { changedPick } from "../../club/picks.ts";
import { ScoreKeys } from "../../input/score-keys.ts";
import { sportOf } from "../../matches/play.ts";
import { words } from "../../strings/round.ts";
import { save } from "./outbox.ts";

const keys = new ScoreKeys(".pick-score input");

/** A score is saved as soon as it has both numbers. Emptying both takes the pick back. */
export function ScoreFields({ match }: { match: RoundMatch }) {
  const { fixture, pick } = match;
  const [half, setHalf] = useState<readonly string[] | null>(null);
  const shown = half ?? pick?.score?.map(String) ?? ["", ""];
  const type = (side: number, field: HTMLInputElement): void => {
    const digits = /^\d*$/.test(field.value) ? field.value : undefined;
    if (digits === undefined) return void (field.value = shown[side] ?? "");
    const [home = "", away = ""] = side === 0 ? [digits, shown[1]] : [shown[0], digits];
    const isHalf = (home === "") !== (away === "");
    setHalf(isHalf ? [home, away] : null);
    if (!isHalf)
      save(match, { pick: changedPick(match, home ? { score: [Number(home), Number(away)] } : {}) });
    if (digits !== "") keys.typed(field, SPORT[sportOf(fixture)].isLowScoring);
  };
  return (
    <div
      class="pick-fields pick-score"
      role="group"
      aria-label={fixture.name}
      onFocusOut={({ currentTarget, relatedTarget }) => {
        // Half a score must not hide the saved one, which still counts.
        if (pick?.score && !currentTarget.contains(relatedTarget as Node | null)) setHalf(null);
      }}
    >
      {fixture.participants.map((name, side) => (
        <input
          key={name}
          class={half === null && pick?.score ? "picked" : undefined}
          aria-label={words.scoreOf(name)}
          aria-invalid={half?.[side] === ""}
          inputMode="numeric"
          autocomplete="off"
          maxLength={3}
          value={shown[side]}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onKeyDown={keys.onKeyDown}
          onPointerDown={keys.onPointerDown}
          onInput={({ currentTarget }) => type(side, currentTarget)}
        />
      ))}
    </div>
  );
}
