import { useRef } from "preact/hooks";
import { account, session, slip } from "../../client.ts";
import { formatMoney } from "../../format/money.ts";
import { router } from "../../routing.ts";
import { entryId, isInFlight } from "../../stores/slip.ts";
import { strings } from "../../strings.ts";
import { placeEntry, readLimits } from "../../sync-own.ts";
import { useReading } from "../controls/use-reading.ts";
import { type CheckedPick, checkedPicks } from "./checked-picks.ts";
import { SlipRow } from "./slip-row.tsx";

/** The picks, and one button for all. Each pick becomes a bet with its own key. */
export function SlipForm() {
  const rows = useRef<HTMLUListElement>(null);
  const entries = slip.entries.value;
  const picks = checkedPicks.value;
  const isGuest = session.state.value.type === "guest";
  // Each stake and each result changes what is left of a limit.
  useReading(readLimits, [account.money.value?.balance]);
  const { text, isReady, blocker } = buttonOf(picks);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (isGuest) router.go("/login");
    else if (isReady) place(picks);
    // In the sheet, the pick that needs attention may be out of sight.
    else if (blocker)
      rows.current?.children[entries.indexOf(blocker.entry)]?.scrollIntoView({ block: "nearest" });
  };
  return (
    <form class="slip-form" onSubmit={submit} noValidate>
      <ul ref={rows}>
        {entries.map((entry) => (
          <SlipRow key={entryId(entry)} entry={entry} pick={picks.find((pick) => pick.entry === entry)} />
        ))}
      </ul>
      <div class="slip-foot" data-testid="place">
        {isGuest ? (
          <a class="button primary wide" href="/login">
            {strings.slip.signIn}
          </a>
        ) : (
          <button type="submit" class="button primary wide" aria-disabled={!isReady}>
            {text}
          </button>
        )}
      </div>
    </form>
  );
}

function place(picks: readonly CheckedPick[]): void {
  for (const { id, odds } of picks) {
    // Pressing the button accepts the odds that the slip shows.
    slip.acceptOdds(id, odds);
    placeEntry(id);
  }
}

function buttonOf(picks: readonly CheckedPick[]): { text: string; isReady: boolean; blocker?: CheckedPick } {
  const words = strings.slip;
  if (picks.length === 0)
    return { text: slip.entries.value.some(isInFlight) ? words.wait : words.pickMore, isReady: false };
  for (const blocker of picks) {
    if (blocker.obstacle !== null) return { text: words.seeNote, isReady: false, blocker };
    if (blocker.movedTo !== null) return { text: words.priceMoved, isReady: false, blocker };
    if (blocker.stake === null) return { text: words.enterStake, isReady: false, blocker };
  }
  const total = picks.reduce((sum, pick) => sum + (pick.stake ?? 0), 0);
  return { text: words.place(picks.length, formatMoney(total)), isReady: session.user.value !== null };
}
