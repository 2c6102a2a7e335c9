import { useSignal } from "@preact/signals";
import { BetList, OpenBets, type Shown } from "../parts/bets/bet-lists.tsx";
import { OwnLimit } from "../parts/bets/own-limit.tsx";
import { OwnResult, Signed, useOwnWeeks } from "../parts/bets/own-result.tsx";
import { Choice } from "../parts/controls/choice.tsx";
import { useTitle } from "../parts/controls/use-title.ts";
import { strings } from "../strings/strings.ts";

/** This page answers "what happened to my money?". */
export function MyBetsPage() {
  const words = strings.bets;
  useTitle(words.title);
  const shown = useSignal<Exclude<Shown, "open">>("ended");
  const { open, ...ends } = words.status;
  const weeks = useOwnWeeks();
  const [thisWeek] = weeks?.items ?? [];
  return (
    <div class="page">
      <div class="spread">
        <h1>{words.title}</h1>
        {thisWeek && (
          <a class="week-link narrow-only" href="#my-result">
            {words.weekLink} <Signed amount={thisWeek.result} kind="number" />
          </a>
        )}
      </div>
      <div class="with-aside">
        <div class="bet-columns" data-testid="bets">
          <section class="page">
            <h2 class="section-title">{open}</h2>
            <OpenBets />
          </section>
          <section class="page">
            <div class="spread">
              <h2 class="section-title">{words.ended}</h2>
              <Choice label={words.filter} names={{ ended: words.all, ...ends }} chosen={shown} />
            </div>
            <BetList shown={shown.value} />
          </section>
        </div>
        <section id="my-result" class="page">
          <h2 class="section-title">{words.myResult}</h2>
          <OwnResult weeks={weeks} />
          <OwnLimit />
        </section>
      </div>
    </div>
  );
}
