import type { MarketType } from "@quorumbook/client";
import { games } from "../../client.ts";
import { marketName } from "../../format/market-names.ts";
import { groupBy } from "../../format/match-day.ts";
import { strings } from "../../strings.ts";
import { OddsHistory } from "./odds-history.tsx";
import { OutcomeGroup } from "./outcome-group.tsx";

/** The section of each type, in the order of the page. */
const SECTIONS = {
  "1x2": "result",
  outright: "result",
  doubleChance: "result",
  drawNoBet: "result",
  total: "goals",
  bothScore: "goals",
  handicap: "handicap",
  europeanHandicap: "handicap",
  correctScore: "scores",
  halfFull: "scores",
} as const satisfies Record<MarketType, string>;

/** All markets of a fixture. The lines of one type stand together, lowest first. */
export function Markets({ gameIds }: { gameIds: readonly number[] }) {
  const types = Object.keys(SECTIONS);
  const markets = gameIds
    .flatMap((id) => games.find(id)?.peek() ?? [])
    .map((game) => ({ ...game, rank: types.indexOf(game.type ?? "") + (game.period ? types.length : 0) }))
    .sort((a, b) => a.rank - b.rank || (a.line ?? 0) - (b.line ?? 0));
  const sections = groupBy(markets, ({ type = "outright", period }) => period ?? SECTIONS[type]);
  const names = strings.markets.sections;
  return (
    <>
      {sections.length > 1 && (
        <p class="button-row jumps">
          {sections.map(([section]) => (
            <button key={section} type="button" class="button small" onClick={() => jumpTo(section)}>
              {names[section]}
            </button>
          ))}
        </p>
      )}
      {sections.map(([section, ofSection], position) => (
        <section key={section} id={section} class="panel markets" tabIndex={-1}>
          <h2>{names[section]}</h2>
          {groupBy(ofSection, marketName).map(([name, lines]) => (
            <div key={name}>
              {name !== names[section] && <h3>{name}</h3>}
              {lines.map(({ id }) => (
                <Market key={id} gameId={id} />
              ))}
            </div>
          ))}
          {position === 0 && ofSection[0] && <OddsHistory gameId={ofSection[0].id} />}
        </section>
      ))}
    </>
  );
}

function jumpTo(id: string): void {
  const section = document.getElementById(id);
  section?.scrollIntoView();
  section?.focus({ preventScroll: true });
}

/** The prices of one game, and what its withdrawals mean for earlier bets. */
export function Market({ gameId }: { gameId: number }) {
  const game = games.find(gameId)?.value;
  if (!game) return null;
  return (
    <>
      <OutcomeGroup game={game} layout="rows" />
      {game.outcomes.map(
        ({ key, label, deduction = 0 }) =>
          deduction > 0 && (
            <p key={key} class="quiet">
              {strings.outcome.deduction(label, deduction)}
            </p>
          ),
      )}
      {game.push === true && <p class="quiet">{strings.game.push}</p>}
    </>
  );
}
