import { useSignal } from "@preact/signals";
import type { Balance } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { account, commands, moveMoney, notices, session } from "../client.ts";
import { formatMoney, parseMoney } from "../format/money.ts";
import { BreakForm } from "../parts/account/break-form.tsx";
import { LimitsForm } from "../parts/account/limits-form.tsx";
import { Security } from "../parts/account/security.tsx";
import { Statement } from "../parts/account/statement.tsx";
import { useReading } from "../parts/controls/use-reading.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { badAmountText, problemText, strings } from "../strings.ts";
import { BusyButton } from "../parts/controls/busy-button.tsx";

export function AccountPage() {
  useTitle(strings.account.title);
  const [unread, setUnread] = useState<ReadonlySet<string>>(new Set(["statement", "limits"]));
  const read = (part: string): void =>
    setUnread((before) => new Set([...before].filter((one) => one !== part)));
  return (
    <section class="page">
      <div class="page-head">
        <h1>{strings.account.title}</h1>
      </div>
      <div class="panel">
        <Figures />
        <MoveMoney />
      </div>
      {/* These parts appear together, so that a late one does not move the others. */}
      <div class="page" hidden={unread.size > 0}>
        <Statement onRead={() => read("statement")} />
        <LimitsForm onRead={() => read("limits")} />
        <BreakForm />
        <Profile />
      </div>
    </section>
  );
}

function Figures() {
  const money = account.money.value;
  const [read, setRead] = useState<Balance | null>(null);
  // The stream does not say what can be withdrawn.
  useReading(async () => {
    const answer = await commands.balance();
    if (answer.ok) setRead((before) => (before && before.seq > answer.value.seq ? before : answer.value));
    return answer.ok;
  }, [money]);
  const figures = { ...money, withdrawable: read?.withdrawable ?? read?.balance };
  return (
    <>
      <dl class="figures">
        {(["balance", "withdrawable", "openStake"] as const).map((name) => (
          <div key={name}>
            <dt>{strings.account[name]}</dt>
            <dd class="figure" data-testid={`account-${name}`}>
              {figures[name] === undefined ? "…" : formatMoney(figures[name])}
            </dd>
          </div>
        ))}
      </dl>
      {read?.withdrawable !== undefined && read.withdrawable < read.balance && (
        <p class="quiet">{strings.account.locked}</p>
      )}
    </>
  );
}

function MoveMoney() {
  const text = useSignal("");
  const trouble = useSignal("");
  const busy = useSignal(false);

  const move = async (direction: "deposit" | "withdraw"): Promise<void> => {
    const amount = parseMoney(text.value);
    if (amount === null) {
      trouble.value = badAmountText();
      return;
    }
    busy.value = true;
    const problem = await moveMoney(direction, amount);
    busy.value = false;
    trouble.value = problem ? problemText(problem) : "";
    if (problem) return;
    text.value = "";
    const confirmation = direction === "deposit" ? strings.account.deposited : strings.account.withdrawn;
    notices.show("good", confirmation(formatMoney(amount)));
  };

  return (
    <form
      class="inline-form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void move("deposit");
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
      <BusyButton type="submit" class="button primary" isBusy={busy.value}>
        {strings.account.deposit}
      </BusyButton>
      <BusyButton type="button" class="button" isBusy={busy.value} onClick={() => void move("withdraw")}>
        {strings.account.withdraw}
      </BusyButton>
      <p id="move-money-note" class="trouble" role="alert">
        {trouble.value}
      </p>
    </form>
  );
}

function Profile() {
  const user = session.user.value;
  if (!user) return null;
  return (
    <section class="panel">
      <div class="panel-head">
        <h2>{strings.account.profile}</h2>
      </div>
      <p>
        {strings.account.signedInAs(user.username)}
        {user.role !== "bettor" && ` (${user.role})`}
      </p>
      <Security />
      <p class="button-row">
        <button type="button" class="button" onClick={() => void session.logout()}>
          {strings.account.logout}
        </button>
        <button type="button" class="button" onClick={() => void session.logout({ everywhere: true })}>
          {strings.account.logoutEverywhere}
        </button>
      </p>
    </section>
  );
}
