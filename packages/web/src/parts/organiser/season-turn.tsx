import { commands } from "../../page/client.ts";
import { isRoundFirst } from "../../page/has-rounds.ts";
import { list as listWords } from "../../strings/list.ts";
import { organiser } from "../../strings/organiser.ts";
import { StartSeason, useNextSeason, waitingAdvice } from "../club/new-season.tsx";
import { Press } from "../inbox/press.tsx";
import type { List } from "../list/use-list.ts";
import { Panel } from "../staff/panel.tsx";

/** Asks for the club's next season once a competition's has arrived. Neither choice is the default. */
export function SeasonTurn({ list, changes }: { list: List; changes: number }) {
  const items = list.value?.items ?? [];
  const turns = items.filter(({ kind, isDismissed }) => kind === "new-season" && !isDismissed);
  const { value: next } = useNextSeason(changes);
  if (turns.length === 0 || !next?.isPossible) return null;
  const dismissedAdvice = [...items.filter(({ isDismissed }) => isDismissed), ...turns].map(({ id }) => id);
  const advice = waitingAdvice(next);
  const effect = !isRoundFirst.value
    ? "voidsBets"
    : next.end?.keptPicks === undefined
      ? "clearsPicks"
      : "keepsPicks";
  return (
    <div class="organiser">
      <Panel title={organiser.turn.title} testId="season-turn">
        {turns.map(({ id, text }) => (
          <p key={id}>{text}</p>
        ))}
        <p class={advice ? "note warn" : "quiet"}>{advice ?? organiser.turn[effect]}</p>
        <div class="button-row">
          <StartSeason season={next.season} />
          <Press
            text={`${listWords.dismiss}, and play on`}
            isSmall
            send={() => commands.call("PUT /api/auth/site", { body: { dismissedAdvice } })}
            onDone={list.reload}
          />
        </div>
      </Panel>
    </div>
  );
}
