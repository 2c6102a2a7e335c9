import { useState } from "preact/hooks";
import { formText } from "../../input/form-text.ts";
import { cashier as words } from "../../strings/cashier.ts";
import { Panel } from "../staff/panel.tsx";
import { PaymentList } from "./payment-list.tsx";

/** All payments, or the one whose reference a cashier has copied from a transfer. */
export function AllPayments({ debts }: { debts: number | undefined }) {
  const [payReference, setPayReference] = useState("");
  const find = (event: SubmitEvent): void => {
    event.preventDefault();
    setPayReference(formText(new FormData(event.currentTarget as HTMLFormElement), "text").trim());
  };
  return (
    <Panel title={words.all}>
      <form class="form" onSubmit={find}>
        <label>
          <span>{words.findLabel}</span>
          <input
            name="text"
            type="search"
            maxLength={200}
            autocomplete="off"
            onInput={({ currentTarget }) => currentTarget.value === "" && setPayReference("")}
          />
        </label>
        <div class="button-row">
          <button type="submit" class="button small">
            {words.find}
          </button>
        </div>
      </form>
      <PaymentList
        key={payReference}
        testId="all-payments"
        filter={payReference ? { payReference } : {}}
        debts={debts}
      />
    </Panel>
  );
}
