import type { Answer, Game, VoidedBets } from "@quorumbook/client";
import { commands, notices, serverClock } from "../../client.ts";
import { marketTitle } from "../../format/desk-markets.ts";
import { formText } from "../../format/form-text.ts";
import { formatMoney } from "../../format/money.ts";
import { strings } from "../../strings/staff.ts";
import { Choice } from "../controls/field.tsx";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { ActionButton, type ActionInput } from "../staff/action-dialog.tsx";
import { useState } from "preact/hooks";

const words = strings.admin;

/** Voids the bets that came after a moment, such as a goal: on one market, or on all of a match. */
export function VoidBetsButton({ markets }: { markets: readonly Game[] }) {
  const standing = markets.filter(({ status }) => status !== "voided");
  if (standing.length === 0) return null;
  const choices = {
    0: words.allMarkets,
    ...Object.fromEntries(standing.map((game) => [game.id, marketTitle(game)])),
  };
  return (
    <ActionButton
      title={words.voidBets}
      action={words.voidBetsConfirm}
      hint={words.voidBetsHint}
      isDangerous
      send={(entered) => voidBets(standing, entered)}
      onDone={announce}
    >
      <Period />
      {standing.length > 1 && <Choice name="market" label={strings.columns.market} choices={choices} />}
    </ActionButton>
  );
}

function Period() {
  const [openedAt] = useState(() => new Date(serverClock.now.peek()).toISOString());
  return (
    <>
      <TimeInput name="from" label={words.from} initial={openedAt} withSeconds required />
      <TimeInput name="until" label={words.until} withSeconds />
    </>
  );
}

/** Stops at the first refusal. Sending it again is safe: a void bet stays void. */
async function voidBets(
  markets: readonly Game[],
  { form, reason, force, key }: ActionInput,
): Promise<Answer<VoidedBets>> {
  const only = Number(formText(form, "market"));
  const request = {
    from: "",
    ...formTime(form, "from"),
    ...formTime(form, "until"),
    reason,
    ...(force && { force }),
  };
  const sum = { voided: 0, refunded: 0 };
  for (const { id } of markets.filter((game) => only === 0 || game.id === only)) {
    const answer = await commands.voidBets(id, request, `${key}-${id}`);
    if (!answer.ok) {
      if (sum.voided > 0) announce(sum);
      return answer;
    }
    sum.voided += answer.value.voided;
    sum.refunded += answer.value.refunded;
  }
  return { ok: true, value: sum, index: 0 };
}

function announce({ voided, refunded }: VoidedBets): void {
  notices.show("plain", words.betsVoided(voided, formatMoney(refunded)));
}
