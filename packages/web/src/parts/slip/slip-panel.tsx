import type { AcceptPolicy } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { bets, preferences, session, slip } from "../../client.ts";
import { router } from "../../routing.ts";
import { strings } from "../../strings.ts";
import { Choice } from "../controls/choice.tsx";
import { useKeptFocus } from "../controls/use-kept-focus.ts";
import { lazyPage } from "../frame/lazy-page.tsx";
import { PriceAnnouncer } from "./price-announcer.tsx";
import { SlipForm } from "./slip-form.tsx";
import { leaveSlip, SLIP_ID, type SlipTab, showSlip, slipTab } from "./slip-view.ts";

const MyBets = lazyPage(async () => (await import("../betting/my-bets.tsx")).MyBets);

/** The slip and "My bets": next to the matches, or a sheet below them that leaves the list usable. */
export function SlipPanel() {
  const words = strings.slip;
  const count = slip.entries.value.length;
  const tab = slipTab.value;
  const panel = useKeptFocus<HTMLElement>(String(count));
  useEffect(() => {
    if (slip.entries.peek().length === 0 && slipTab.peek() === "slip") router.closeSheet();
  }, [count]);
  return (
    <>
      <aside
        ref={panel}
        id={SLIP_ID}
        tabIndex={-1}
        class={router.isSheetOpen.value ? "slip open" : "slip"}
        aria-label={words.title}
        data-testid="slip"
        onKeyDown={(event) => event.key === "Escape" && leaveSlip()}
      >
        <div class="slip-head">
          {(["slip", "bets"] as const).map((one) => (
            <button
              key={one}
              type="button"
              class="tab"
              aria-pressed={one === tab}
              onClick={() => showSlip(one)}
            >
              {tabName(one)}
            </button>
          ))}
          {tab === "slip" && (
            <Choice<AcceptPolicy> label={words.policy} names={words.policies} chosen={preferences.accept} />
          )}
          <button type="button" class="tab sheet-only" onClick={leaveSlip}>
            {words.hide}
          </button>
        </div>
        {tab === "slip" && (count === 0 ? <p class="empty">{words.empty}</p> : <SlipForm />)}
        {tab === "bets" &&
          (session.user.value ? (
            <MyBets />
          ) : (
            <p class="empty">
              <a href="/login">{strings.bets.signIn}</a>
            </p>
          ))}
      </aside>
      {/* Outside the sheet, which is hidden from screen readers while it is closed. */}
      <PriceAnnouncer />
    </>
  );
}

export function tabName(tab: SlipTab): string {
  const count =
    tab === "slip" ? slip.selected.value.size : bets.all.value.filter((bet) => bet.status === "open").length;
  return count === 0 ? strings[tab].title : `${strings[tab].title} ${count}`;
}
