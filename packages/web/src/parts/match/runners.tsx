import type { Fixture } from "@quorumbook/client";
import { games } from "../../page/client.ts";
import { marketName } from "../../matches/market-names.ts";
import { strings } from "../../strings/strings.ts";
import { OutcomeButton } from "../betting/outcome-button.tsx";
import { moveFocus } from "../betting/outcome-group.tsx";
import { Crest } from "../graphics/crest.tsx";
import { MarketNotes } from "./market.tsx";

/** A question such as "Who is champion?" has the same card as a race, but no runners. */
export function isRace({ sport = "racing" }: Fixture): boolean {
  return sport === "racing";
}

/** The card of a race: a line for each runner, and a column for each market. */
export function Runners({ fixture }: { fixture: Fixture }) {
  const markets = fixture.gameIds
    .flatMap((id) => games.find(id)?.value ?? [])
    .sort((a, b) => (a.places ?? 1) - (b.places ?? 1));
  const [toWin] = markets;
  return (
    <>
      <section class="card matches runners" style={{ "--markets": markets.length }}>
        <div class="match-group">
          <h2>{isRace(fixture) ? strings.match.runners : strings.match.contenders}</h2>
          <p aria-hidden="true">
            {markets.map((game) => (
              <span key={game.id}>{marketName(game)}</span>
            ))}
          </p>
        </div>
        <ul onKeyDown={moveFocus}>
          {fixture.participants.map((name, position) => {
            const isOut = markets.some(({ outcomes }) => outcomes[position]?.withdrawn);
            const number = fixture.numbers?.[position] ?? position + 1;
            return (
              <li key={name} class="match-line">
                <span class={isOut ? "team beaten" : "team"}>
                  <Crest name={name} number={number} />
                  <span class="visually-hidden">{number}</span>
                  {isOut ? <s>{name}</s> : <span>{name}</span>}
                </span>
                {isOut ? (
                  <p class="no-prices">{strings.outcome.withdrawn}</p>
                ) : (
                  <div class="outcomes">
                    {markets.map((game) => {
                      const outcome = game.outcomes[position];
                      return (
                        <span key={game.id} class="in-columns" role="group" aria-label={marketName(game)}>
                          {outcome && <OutcomeButton game={game} outcome={outcome} />}
                        </span>
                      );
                    })}
                  </div>
                )}
              </li>
            );
          })}
        </ul>
      </section>
      {toWin && <MarketNotes game={toWin} />}
    </>
  );
}
