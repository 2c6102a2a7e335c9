import type { Fixture, MarketType } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { games } from "../../client.ts";
import { marketName } from "../../format/market-names.ts";
import { groupBy } from "../../format/match-day.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings.ts";
import { Market } from "./market.tsx";

type Tab = keyof typeof strings.markets.tabs;

/** The types of each tab, as one card or as two. Every type must be in a tab of the whole match. */
const TABS: Record<Tab, readonly (readonly MarketType[])[]> = {
  main: [
    ["1x2", "winner", "outright", "total"],
    ["doubleChance", "correctScore"],
  ],
  goals: [["total"], ["bothScore"]],
  scores: [["correctScore"], ["halfFull"]],
  handicap: [["handicap"], ["europeanHandicap", "drawNoBet"]],
  firstHalf: [
    ["1x2", "doubleChance", "drawNoBet", "total", "bothScore"],
    ["handicap", "europeanHandicap", "correctScore"],
  ],
};

/** All markets of a match. The lines of one type stand together, lowest first. */
export function MarketTabs({ fixture }: { fixture: Fixture }) {
  const [chosen, setChosen] = useState<Tab>("main");
  const markets = fixture.gameIds
    .flatMap((id) => games.find(id)?.peek() ?? [])
    .sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  const tabs = (Object.keys(TABS) as Tab[])
    .map((name) => ({ name, cards: cardsOf(name, markets) }))
    .filter(({ cards }) => cards.length > 0);
  const shown = tabs.find(({ name }) => name === chosen) ?? tabs[0];
  return (
    <>
      <h2 class="visually-hidden">{strings.game.allMarkets}</h2>
      {tabs.length > 1 && (
        <div class="tabs">
          {tabs.map(({ name }) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === shown?.name}
              onClick={() => setChosen(name)}
            >
              {strings.markets.tabs[name]}
            </button>
          ))}
        </div>
      )}
      <div class="markets" data-decided={strings.markets.allDecided}>
        {shown?.cards.map((card) => (
          <div key={card[0]?.id} class="card panel">
            {groupBy(card, (game) => `${marketName(game)} ${game.period}`).map(([name, lines]) => (
              <Market key={name} gameIds={lines.map(({ id }) => id)} fixture={fixture} />
            ))}
          </div>
        ))}
      </div>
    </>
  );
}

function cardsOf(tab: Tab, markets: readonly LiveGame[]): LiveGame[][] {
  const ofPeriod = markets.filter(({ period }) => (period === "firstHalf") === (tab === "firstHalf"));
  return TABS[tab]
    .map((types) => types.flatMap((type) => ofPeriod.filter((game) => game.type === type)))
    .filter((card) => card.length > 0);
}
