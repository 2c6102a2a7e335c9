import type { Customer } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { editableMoney, formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { editablePercent, parseMoneyOrZero, parsePercent } from "../../input/typed-figures.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Field } from "../controls/field.tsx";
import { Verified } from "../payments/verified.tsx";
import { EditButton } from "../staff/edit-dialog.tsx";
import { May } from "../staff/may.tsx";
import { Panel } from "../staff/panel.tsx";

const words = strings.customers;

/** The limits that the customer has set. Admins cannot change them. */
export function OwnLimits({ customer: { limits, room = [] } }: { customer: Customer }) {
  const amounts = (["deposit", "stake", "loss"] as const).flatMap((kind) =>
    Object.entries(limits[kind]).map(
      ([period, amount]) => [words.limit(words.limitKinds[kind], period), formatMoney(amount)] as const,
    ),
  );
  const { excludedUntil, pending } = limits;
  const coming = (["deposit", "stake", "loss"] as const).flatMap((kind) =>
    (["day", "week", "month"] as const).flatMap((period) => {
      const amount = pending?.[kind][period];
      if (pending === undefined || amount === limits[kind][period]) return [];
      const from = pending.needsConfirmation ? words.limitIfConfirmed : words.limitFrom;
      const name = from(words.limit(words.limitKinds[kind], period), formatTime(pending.at));
      return [[name, amount === undefined ? words.noLimit : formatMoney(amount)] as const];
    }),
  );
  return (
    <Panel title={words.limits}>
      <Facts
        testId="customer-limits"
        facts={[
          ...amounts,
          ...room.map(
            ({ limit, window, remaining }) =>
              [words.left(words.limit(words.limitKinds[limit], window)), formatMoney(remaining)] as const,
          ),
          ...coming,
          [words.breakUntil, excludedUntil ? formatTime(excludedUntil) : words.noBreak],
        ]}
      />
    </Panel>
  );
}

export function HouseTerms({
  customer: { userId, terms },
  onChange,
}: {
  customer: Customer;
  onChange: () => void;
}) {
  return (
    <Panel
      title={words.terms}
      tools={
        <May call="PUT /api/admin/users/:id/terms">
          <EditButton
            title={words.changeTerms}
            shown={terms}
            read={termsIn}
            save={(edit, { reason }) =>
              commands.call("PUT /api/admin/users/:id/terms", {
                params: { id: userId },
                body: { ...edit, reason },
              })
            }
            onDone={onChange}
          >
            <TermFields terms={terms} />
          </EditButton>
        </May>
      }
    >
      <Verified userId={userId} isVerified={terms.verified === true} onChange={onChange} />
      <TermFacts terms={terms} />
    </Panel>
  );
}

type StakeTerms = Pick<Customer["terms"], "stakeMax" | "shareBp">;

export function TermFacts({ terms: { stakeMax, shareBp } }: { terms: StakeTerms }) {
  const share = shareBp === undefined ? undefined : editablePercent(shareBp);
  return (
    <Facts
      testId="customer-terms"
      facts={[
        [words.stakeMax, stakeMax === undefined ? words.asForAll : formatMoney(stakeMax)],
        [words.share, share ?? words.asForAll],
      ]}
    />
  );
}

export function TermFields({ terms: { stakeMax, shareBp } }: { terms: StakeTerms }) {
  const share = shareBp === undefined ? undefined : editablePercent(shareBp);
  return (
    <>
      {" "}
      <Field
        name="stakeMax"
        label={words.stakeMax}
        hint={words.stakeMaxHint}
        inputMode="decimal"
        placeholder={words.asForAll}
        initial={stakeMax === undefined ? "" : editableMoney(stakeMax)}
      />
      <Field
        name="share"
        label={words.share}
        hint={words.shareHint}
        inputMode="decimal"
        placeholder={words.asForAll}
        initial={share}
      />
    </>
  );
}

/** Reads `TermFields`, or says what is wrong with them. */
export function termsIn(form: FormData): StakeTerms | string {
  const [stakeText, shareText] = [formText(form, "stakeMax").trim(), formText(form, "share").trim()];
  const [stakeMax, shareBp] = [parseMoneyOrZero(stakeText), parsePercent(shareText)];
  if (stakeText !== "" && stakeMax === null) return strings.notMoney(words.stakeMax);
  if (shareText !== "" && shareBp === null) return strings.notPercent(words.share);
  return { ...(stakeMax !== null && { stakeMax }), ...(shareBp !== null && { shareBp }) };
}
