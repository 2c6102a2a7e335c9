import { commands, rules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { may } from "../../page/may.ts";
import { persons as words } from "../../strings/persons.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Field } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { May } from "../staff/may.tsx";
import { Panel } from "../staff/panel.tsx";
import { Breaks, SetBreakButton } from "./breaks.tsx";
import { OtherAccounts, PartButton } from "./other-accounts.tsx";

interface Props {
  readonly userId: string;
  /** The panel reads again whenever this changes. */
  readonly revision: unknown;
  readonly onChanged: () => void;
}

/** The person behind an account: their breaks, their other accounts, and what staff can do about them. */
export function PersonPanel(props: Props) {
  return may("GET /api/auth/users/:id/person") ? <Person {...props} /> : null;
}

function Person({ userId, revision, onChanged }: Props) {
  const params = { id: userId };
  const inBook = useAnswer(
    () => commands.call("GET /api/admin/users/:id/person", { params, query: {} }),
    [userId, revision],
  );
  const marks = useAnswer(() => commands.call("GET /api/auth/users/:id/person", { params }), [userId]);
  if (!inBook.value) return null;
  const { accounts, breaks, netDeposits: net } = inBook.value;
  const { hasReference = false, shared = [], keptUntil } = marks.value ?? {};
  const isLinking = rules.value?.linkAccounts === true;
  const onDone = (): void => {
    inBook.reload();
    marks.reload();
    onChanged();
  };
  return (
    <Panel title={words.title} testId="customer-person">
      <Breaks userId={userId} breaks={breaks} onDone={onDone} />
      {keptUntil !== undefined && <p class="note">{words.kept(formatTime(keptUntil))}</p>}
      <OtherAccounts userId={userId} accounts={accounts} shared={shared} onDone={onDone} />
      <Facts
        testId="customer-reference"
        facts={[
          ...(isLinking
            ? [[words.reference, hasReference ? words.hasReference : words.noReference] as const]
            : []),
          ...(net
            ? [[words.netDeposits, words.since(formatMoney(net.amount), formatTime(net.since))] as const]
            : []),
        ]}
      />
      <div class="button-row">
        <SetBreakButton userId={userId} onDone={onDone} />
        {isLinking && (
          <May call="PUT /api/auth/users/:id/reference">
            <ActionButton
              title={words.setReference}
              action={strings.save}
              hint={words.referenceHint}
              reason="none"
              send={({ form }) =>
                commands.call("PUT /api/auth/users/:id/reference", {
                  params,
                  body: { reference: formText(form, "reference") },
                })
              }
              onDone={onDone}
            >
              <Field name="reference" label={words.reference} required />
            </ActionButton>
          </May>
        )}
        {accounts.length > 0 && <PartButton userId={userId} accounts={accounts} onDone={onDone} />}
      </div>
    </Panel>
  );
}
