// Which half of the slip is shown, and where the focus goes. On narrow screens the slip is a sheet that "Back" closes.
import { signal } from "@preact/signals";
import { slip } from "./client.ts";
import { router } from "./routing.ts";
import { isNarrow } from "./screen-width.ts";

export const slipTab = signal<"slip" | "bets">("slip");
export const SLIP_ID = "slip";

let cameFrom: Element | null = null;
let isStakeAwaited = false;

export function showSlip(): void {
  slipTab.value = "slip";
  if (!document.activeElement?.closest(`#${SLIP_ID}`)) cameFrom = document.activeElement;
  if (isNarrow.peek()) router.openSheet();
}

/**
 * The first pick opens the sheet. The second folds it to a bar, which frees the list for more.
 *
 * @param isMouse only then does the stake get the focus, because a touch screen would open its keyboard
 */
export function afterPick(isMouse: boolean): void {
  slipTab.value = "slip";
  if (isNarrow.peek() && slip.picks.peek().length > 1) router.closeSheet();
  else if (isMouse) focusStake();
  else showSlip();
}

/** Puts the focus on the stake, as soon as it is drawn and before the next key. */
export function focusStake(): void {
  showSlip();
  queueMicrotask(() => {
    const panel = document.getElementById(SLIP_ID);
    const stake = panel?.querySelector<HTMLElement>(".stake input");
    isStakeAwaited = !stake;
    (stake ?? panel)?.focus();
  });
}

/** On a slow line the form arrives after the pick. It takes the focus if that still waits on the slip. */
export function afterFormArrives(): void {
  if (isStakeAwaited && document.activeElement?.id === SLIP_ID) focusStake();
  isStakeAwaited = false;
}

/** Closes the sheet, and returns the focus to where it was before the slip. */
export function leaveSlip(): void {
  router.closeSheet();
  if (cameFrom instanceof HTMLElement) cameFrom.focus({ preventScroll: true });
}
