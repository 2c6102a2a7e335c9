// Which half of the slip is shown, and where the focus goes. On narrow screens the slip is a sheet that "Back" closes.
import { signal } from "@preact/signals";
import { router } from "../../routing.ts";

export type SlipTab = "slip" | "bets";

export const slipTab = signal<SlipTab>("slip");
export const SLIP_ID = "slip";

/** The same width as in the style sheets. */
const narrow = matchMedia("(max-width: 860px)");
let cameFrom: Element | null = null;

export function showSlip(tab: SlipTab, opensSheet = true): void {
  slipTab.value = tab;
  if (!document.activeElement?.closest(`#${SLIP_ID}`)) cameFrom = document.activeElement;
  if (opensSheet && narrow.matches) router.openSheet();
}

/** Puts the focus on the newest stake, as soon as it is drawn and before the next key. */
export function focusStake(): void {
  showSlip("slip");
  queueMicrotask(() => {
    const panel = document.getElementById(SLIP_ID);
    (panel?.querySelector("input") ?? panel)?.focus();
  });
}

/** Closes the sheet, and returns the focus to where it was before the slip. */
export function leaveSlip(): void {
  router.closeSheet();
  if (cameFrom instanceof HTMLElement) cameFrom.focus({ preventScroll: true });
}
