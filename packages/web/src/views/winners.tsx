import "../styles/winners.css";
import { signal } from "@preact/signals";
import { Segmented } from "../parts/controls/segmented.tsx";
import { customerPath, userName } from "../parts/staff/links.tsx";
import { May } from "../parts/staff/may.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { Betting } from "../parts/winners/betting.tsx";
import { Ranking } from "../parts/winners/ranking.tsx";
import { winners as words } from "../strings/winners.ts";

// The choices stay while a trader goes back and forth between the ranking and its customers.
const order = signal<(typeof words.orders)[number]["value"]>("closing");
const period = signal<(typeof words.periods)[number]["value"]>("30");

/** The ranking of winners, or the betting of one customer. */
export function WinnersPage({ userId }: { userId: string | undefined }) {
  const [by, days] = [order.value, Number(period.value)];
  const periods = (
    <Segmented
      label={words.period}
      choices={words.periods}
      value={period.value}
      onChange={(chosen) => (period.value = chosen)}
    />
  );
  return (
    <div class="winners">
      {userId === undefined ? (
        <Screen title={words.title} tools={periods}>
          <div class="button-row">
            <Segmented
              label={words.order}
              choices={words.orders}
              value={by}
              onChange={(chosen) => (order.value = chosen)}
            />
          </div>
          <Ranking key={`${by} ${days}`} by={by} days={days} />
        </Screen>
      ) : (
        <Screen title={userName(userId)} tools={periods}>
          <div class="button-row">
            <a class="button small" href="/admin/winners">
              {words.back}
            </a>
            <May call="GET /api/admin/users/:id/bets">
              <a class="button small" href={customerPath(userId)}>
                {words.file}
              </a>
            </May>
          </div>
          <Betting key={days} userId={userId} days={days} />
        </Screen>
      )}
    </div>
  );
}
