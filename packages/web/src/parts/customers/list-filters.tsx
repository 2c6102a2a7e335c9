import { rules } from "../../page/client.ts";
import { people as words } from "../../strings/people.ts";
import { Segmented } from "../controls/segmented.tsx";
import type { ListQuery } from "./list-query.ts";

const SPANS = ["betWithinDays", "noBetForDays"] as const;
const USUAL_DAYS = { betWithinDays: [1, 7, 30], noBetForDays: [30, 90, 365] };
const STATES = Object.entries({ "": words.all, ...words.states }).map(([value, text]) => ({ value, text }));

export function ListFilters({
  query,
  onChange,
}: {
  query: ListQuery;
  onChange: (changes: Record<string, string>) => void;
}) {
  const span = SPANS.find((name) => query[name] !== undefined);
  const chooseSpan = (choice: string): void =>
    onChange({ betWithinDays: "", noBetForDays: "", ...Object.fromEntries(new URLSearchParams(choice)) });
  return (
    <div class="list-filters">
      <Segmented
        label={words.state}
        choices={STATES.filter(({ value }) => value !== "unverified" || rules.value?.verifiedOnly === true)}
        value={query.state ?? ""}
        onChange={(state) => onChange({ state })}
      />
      <label class="inline-field">
        {words.sorts.lastBet}
        <select
          value={span ? `${span}=${query[span]}` : ""}
          onChange={(event) => chooseSpan(event.currentTarget.value)}
        >
          <option value="">{words.anyTime}</option>
          {SPANS.flatMap((name) =>
            [...new Set([...USUAL_DAYS[name], query[name] ?? 30])].map((days) => (
              <option key={`${name}=${days}`} value={`${name}=${days}`}>
                {words[name](days)}
              </option>
            )),
          )}
        </select>
      </label>
    </div>
  );
}
