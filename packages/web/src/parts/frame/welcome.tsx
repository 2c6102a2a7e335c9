import { useState } from "preact/hooks";
import { notices, rules } from "../../page/client.ts";
import { isOpenDemo, joinAsGuest } from "../../page/demonstration.ts";
import { formatMoney } from "../../text/money.ts";
import { isPlayMoney, site } from "../../page/site.ts";
import { strings } from "../../strings/first-load.ts";
import { BusyButton } from "../controls/busy-button.tsx";

/** The front door for a guest. */
export function Welcome() {
  const words = strings.welcome;
  const gift = rules.value?.welcome.amount ?? 0;
  if (site.value.registration !== "open" || rules.value === null) return null;
  return (
    <section class="card panel welcome">
      <h2>{words.title(site.value.name)}</h2>
      {gift > 0 && <p>{words[isPlayMoney.value ? "playGift" : "gift"](formatMoney(gift))}</p>}
      <JoinButton kind="button" />
    </section>
  );
}

/** In the demonstration it needs no form. */
export function JoinButton({ kind }: { kind: string }) {
  const [isBusy, setBusy] = useState(false);
  if (site.value.registration !== "open") return null;
  if (!isOpenDemo.value)
    return (
      <a class={kind} href="/join">
        {strings.nav.join}
      </a>
    );
  const join = async (): Promise<void> => {
    setBusy(true);
    const problem = await joinAsGuest();
    setBusy(false);
    if (problem) notices.show("bad", (await import("../../strings/strings.ts")).problemText(problem));
  };
  return (
    <BusyButton type="button" class={kind} isBusy={isBusy} onClick={() => void join()}>
      {strings.nav.join}
    </BusyButton>
  );
}
