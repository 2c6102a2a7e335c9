// The user's bets as cards: the open ones, and those that have ended.
import { useSignal } from "@preact/signals";
import type { BetListing, BetStatus } from "@quorumbook/client";
import { useMemo } from "preact/hooks";
import { bets, commands, session } from "../../client.ts";
import { PagedList } from "../../stores/paged-list.ts";
import { problemText, strings } from "../../strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useReading } from "../controls/use-reading.ts";
import { BetCard } from "./bet-card.tsx";

/** Bets are shown in steps, because each may have to read its game. */
const STEP = 15;

export type Shown = BetStatus | "ended";

export async function readBets(filter: Parameters<typeof commands.bets>[0]) {
  const user = session.user.peek();
  const answer = await commands.bets(filter);
  if (answer.ok && session.user.peek() === user) bets.putAll(answer.value.items, answer.index);
  return answer;
}

export function OpenBets() {
  return <BetList shown="open" />;
}

export function BetList({ shown }: { shown: Shown }) {
  const words = strings.bets;
  const shownMax = useSignal(STEP);
  const status = shown === "ended" ? undefined : shown;
  const list = useMemo(
    () =>
      new PagedList<BetListing>(
        (cursor) => readBets({ status, cursor }),
        (bet) => bet.id,
      ),
    [status],
  );
  useReading(() => list.readNewest().then(() => list.trouble.peek() === null), [list]);
  const found = bets.all.value.filter((bet) => (status ? bet.status === status : bet.status !== "open"));
  const trouble = list.trouble.value;
  const none = shown === "open" && bets.all.value.length === 0 ? words.noneYet : words.none;
  const showMore = (): void => {
    shownMax.value += STEP;
    if (shownMax.value > found.length) void list.readMore();
  };
  return (
    <>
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
      <ul class="bet-list">
        {found.slice(0, shownMax.value).map((bet) => (
          <BetCard key={bet.id} bet={bet} />
        ))}
      </ul>
      {(list.cursor.value !== null || found.length > shownMax.value) && (
        <BusyButton type="button" class="button wide" isBusy={list.isLoadingMore.value} onClick={showMore}>
          {strings.loadMore}
        </BusyButton>
      )}
    </>
  );
}
