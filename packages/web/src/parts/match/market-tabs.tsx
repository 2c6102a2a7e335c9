import { MARKETS, type MarketTab } from "@quorumbook/betting-core/internal";
import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { games } from "../../page/client.ts";
import { marketName } from "../../matches/market-names.ts";
import { groupBy } from "../../matches/match-day.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings/strings.ts";
import { Market } from "./market.tsx";

type Tab = MarketTab | "firstHalf";

const TABS = Object.keys({ main: 0, goals: 0, scores: 0, handicap: 0, firstHalf: 0 } satisfies Record<
  Tab,
  0
>) as Tab[];

/** All markets of a match. The lines of one type stand together, lowest first. */
export function MarketTabs({ fixture }: { fixture: Fixture }) {
  const [chosen, setChosen] = useState<Tab>("main");
  const markets = fixture.gameIds
    .flatMap((id) => games.find(id)?.peek() ?? [])
    .sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  const tabs = TABS.map((name) => ({ name, cards: cardsOf(name, markets) })).filter(
    ({ cards }) => cards.length > 0,
  );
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
  const cards: LiveGame[][] = [[], []];
  for (const [type, { shown }] of Object.entries(MARKETS)) {
    const own = shown.tab === tab ? shown.card : undefined;
    const card =
      tab === "firstHalf" ? (shown.inFirstHalf ?? shown.card) : (own ?? (tab === "main" && shown.inMain));
    if (card) cards[card - 1]?.push(...ofPeriod.filter((game) => game.type === type));
  }
  return cards.filter((card) => card.length > 0);
}
