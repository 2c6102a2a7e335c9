import { useSignal } from "@preact/signals";
import type { Payment } from "@quorumbook/client";
import { account, breakUntil, commands, limits, NO_KEY, notices, paymentChanges } from "../../page/client.ts";
import { formatMoney, parseMoney } from "../../text/money.ts";
import { money } from "../../strings/money.ts";
import { badAmountText, problemText, strings } from "../../strings/strings.ts";
import { FirstLimit } from "../safer-gambling/first-limit.tsx";
import { BusyButton } from "../controls/busy-button.tsx";
import { payLink } from "./own-payments.tsx";
import { WithdrawDialog } from "./withdraw-dialog.tsx";

/** Pays in or out. In a book with a cashier that is a request, and a deposit goes on to the place where it is paid. */
export function MoveMoney() {
  const text = useSignal("");
  const trouble = useSignal("");
  const busy = useSignal(false);
  const isOffering = useSignal(false);
  const isWithdrawing = useSignal(false);
  const isExcluded = breakUntil.value !== null;

  const deposit = async (): Promise<void> => {
    const amount = parseMoney(text.value);
    if (amount === null) {
      trouble.value = badAmountText();
      return;
    }
    isOffering.value = limits.value?.prompt === "firstLimit";
    if (isOffering.value) return;
    busy.value = true;
    const moved = await commands.deposit(amount, NO_KEY);
    busy.value = false;
    trouble.value = moved.ok ? "" : problemText(moved.problem);
    if (!moved.ok) return;
    account.apply(moved.value);
    text.value = "";
    if (moved.value.payment !== undefined) return followRequest(moved.value.payment);
    notices.show("good", strings.account.deposited(formatMoney(amount)));
  };

  return (
    <>
      {isOffering.value && (
        <FirstLimit onAnswered={() => void deposit()} onClose={() => (isOffering.value = false)} />
      )}
      {isWithdrawing.value && (
        <WithdrawDialog
          typed={text.value}
          onDone={() => (text.value = "")}
          onClose={() => (isWithdrawing.value = false)}
        />
      )}
      <form
        class="inline-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (!isExcluded) void deposit();
        }}
      >
        <label>
          <span>{strings.account.amount}</span>
          <input
            inputMode="decimal"
            autocomplete="off"
            placeholder={formatMoney(0)}
            value={text.value}
            aria-invalid={trouble.value !== ""}
            aria-describedby="move-money-note"
            onInput={(event) => {
              text.value = event.currentTarget.value;
              trouble.value = "";
            }}
          />
        </label>
        <span class="button-row">
          {" "}
          {!isExcluded && (
            <BusyButton type="submit" class="button primary" isBusy={busy.value}>
              {strings.account.deposit}
            </BusyButton>
          )}
          <BusyButton
            type="button"
            class="button"
            isBusy={busy.value}
            onClick={() => (isWithdrawing.value = true)}
          >
            {strings.account.withdraw}
          </BusyButton>
        </span>{" "}
        <p id="move-money-note" class="trouble" role="alert">
          {trouble.value}
        </p>
      </form>
    </>
  );
}

function followRequest(payment: Payment): void {
  const link = payLink(payment);
  paymentChanges.value++;
  if (link !== undefined) location.assign(link);
  else notices.show("plain", money.payments.depositWaits(formatMoney(payment.amount)));
}
