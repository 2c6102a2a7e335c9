// What the slip adds for multiples: the kinds of bet, the systems, each-way, and the head of a builder.
import { linesOf } from "@quorumbook/betting-core";
import { offer, preferences } from "../../page/client.ts";
import { matchName } from "../../matches/market-names.ts";
import { foldsName } from "../../betting/multiple-name.ts";
import { formatOdds } from "../../text/odds.ts";
import { strings } from "../../strings/strings.ts";
import { Segmented } from "../controls/segmented.tsx";
import { useReading } from "../controls/use-reading.ts";
import { Icon } from "../graphics/icon.tsx";
import { type Choice, chooseEachWay, chooseKind, type SlipLeg } from "./slip-choice.ts";

export function Kinds({ choice: { kinds, kind } }: { choice: Choice }) {
  if (kinds.length < 2) return null;
  const words = strings.multiples;
  const choices = kinds.map((value) => ({ value, text: words.kinds[value] }));
  return <Segmented label={words.kind} choices={choices} value={kind} onChange={chooseKind} />;
}

export function SystemAndEachWay({ choice }: { choice: Choice }) {
  const words = strings.multiples;
  const { legs, systems } = choice;
  // After a reload the page has a race's market to win, and not that for places.
  const races = legs.flatMap(({ picks: [{ game }] }) =>
    game.type === "outright" ? (game.fixtureId ?? []) : [],
  );
  useReading(
    async () => (await Promise.all(races.map((id) => offer.readFixture(id)))).every(({ ok }) => ok),
    [races.join()],
  );
  return (
    <>
      {systems.length > 0 && (
        <div class="folds" role="group" aria-label={words.kinds.system}>
          {systems.map((folds) => (
            <button
              key={String(folds)}
              type="button"
              class="button"
              aria-pressed={folds === choice.folds}
              onClick={() => chooseKind("system", folds)}
            >
              {foldsName(legs.length, folds)} <small>{words.bets(linesOf(legs.length, folds))}</small>
            </button>
          ))}
        </div>
      )}
      {choice.mayEachWay && (
        <label class="tick">
          <input
            type="checkbox"
            checked={choice.isEachWay}
            onChange={(event) => chooseEachWay(event.currentTarget.checked)}
          />
          <span>
            <b>{words.eachWay}</b> <small>{words.doubles}</small>
          </span>
        </label>
      )}
    </>
  );
}

export function BuilderHead({ leg: { picks }, odds }: { leg: SlipLeg; odds: number | undefined }) {
  return (
    <li class="slip-row">
      <Icon name="stack" />
      <p>
        <b class="cut">{matchName(picks[0].game)}</b>{" "}
        <small class="cut">{strings.multiples.onePrice(picks.length)}</small>
      </p>
      <span class="odds last" translate={false} data-testid="builder-odds">
        {odds === undefined ? "–" : formatOdds(odds, preferences.oddsFormat.value)}
      </span>
    </li>
  );
}
