import { useSignal } from "@preact/signals";
import type { BetListing, BetStatus } from "@quorumbook/client";
import { useMemo } from "preact/hooks";
import { bets, commands, session } from "../../client.ts";
import { PagedList } from "../../stores/paged-list.ts";
import { problemText, strings } from "../../strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Choice } from "../controls/choice.tsx";
import { useReading } from "../controls/use-reading.ts";
import { BetCard } from "./bet-card.tsx";

/** Bets are shown in steps, because each may have to read its game. */
const STEP = 15;

async function readBets(filter: Parameters<typeof commands.bets>[0]) {
  const user = session.user.peek();
  const answer = await commands.bets(filter);
  if (answer.ok && session.user.peek() === user) bets.putAll(answer.value.items, answer.index);
  return answer;
}

/** The other half of the slip. */
export function MyBets() {
  const words = strings.bets;
  const filter = useSignal<BetStatus | "all">("all");
  const shownMax = useSignal(STEP);
  const status = filter.value === "all" ? undefined : filter.value;
  const list = useMemo(
    () =>
      new PagedList<BetListing>(
        (cursor) => readBets({ status, cursor }),
        (bet) => bet.id,
      ),
    [status],
  );
  useReading(() => list.readNewest().then(() => list.trouble.peek() === null), [list]);
  const found = bets.all.value.filter((bet) => bet.status === (status ?? bet.status));
  const trouble = list.trouble.value;
  const none = status === undefined ? words.noneYet : words.none;
  const showMore = (): void => {
    shownMax.value += STEP;
    if (shownMax.value > list.items.value.length) void list.readMore();
  };
  return (
    <div class="my-bets">
      <Choice<BetStatus | "all">
        label={words.filter}
        names={{ all: words.all, ...words.status }}
        chosen={filter}
      />
      {trouble && (
        <p class="trouble" role="alert">
          {problemText(trouble)}
        </p>
      )}
      {found.length === 0 && list.cursor.value === null && !trouble && (
        <p class="empty" role="status">
          {list.isLoaded.value ? none : words.loading}
        </p>
      )}
      <ul data-testid="bets">
        {found.slice(0, shownMax.value).map((bet) => (
          <BetCard key={bet.id} bet={bet} />
        ))}
      </ul>
      {(list.cursor.value !== null || found.length > shownMax.value) && (
        <BusyButton type="button" class="button wide" isBusy={list.isLoadingMore.value} onClick={showMore}>
          {strings.loadMore}
        </BusyButton>
      )}
    </div>
  );
}

/** The user's bets on one match or game. They stand below the prices, so that a new bet moves none. */
export function OwnBets({ gameIds }: { gameIds: readonly number[] }) {
  const user = session.user.value;
  const [gameId = 0] = gameIds;
  // The newest bets are known already. One request adds older ones: all of a game, or the open ones.
  useReading(
    async () => !user || (await readBets(gameIds.length === 1 ? { gameId } : { status: "open" })).ok,
    [user],
  );
  const own = bets.all.value.filter((bet) => gameIds.includes(bet.gameId));
  if (own.length === 0) return null;
  return (
    <section class="panel" data-testid="own-bets">
      <h2>{strings.game.yourBets}</h2>
      <ul>
        {own.map((bet) => (
          <BetCard key={bet.id} bet={bet} />
        ))}
      </ul>
    </section>
  );
}
