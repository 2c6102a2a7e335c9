import { book, commands } from "../page/client.ts";
import { formText } from "../input/form-text.ts";
import { formatMoney, parseMoney } from "../text/money.ts";
import { formatCount } from "../text/number.ts";
import { Field } from "../parts/controls/field.tsx";
import { Table } from "../parts/controls/table.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { useThrottled } from "../parts/controls/use-throttled.ts";
import { Meter } from "../parts/graphics/meter.tsx";
import { ActionButton, type ActionInput } from "../parts/staff/action-dialog.tsx";
import { CustomerLink } from "../parts/staff/links.tsx";
import { Figures, Panel, Screen } from "../parts/staff/panel.tsx";
import { Pending } from "../parts/staff/trouble.tsx";
import { fund as words } from "../strings/fund.ts";
import { strings } from "../strings/staff.ts";
import { amountDraft } from "../parts/staff/summary.tsx";

const READ_EVERY_MS = 2_000;
const AMOUNTS = ["fund", "reserved", "free", "staked", "paid"] as const;

/** The fund that pays multiples: how full it is, which results would cost it most, and who ties it up. */
export function MultiplesFundPage() {
  const index = useThrottled(book.changedAt.value, READ_EVERY_MS);
  const { value, problem, reload } = useAnswer(() => commands.book(), [index]);
  const { value: exposure } = useAnswer(
    () => commands.call("GET /api/admin/multiples/exposure", { query: {} }),
    [value?.index],
  );
  const figures = value?.multiples;
  const move = (title: string, sign: 1 | -1) => (
    <ActionButton
      title={title}
      action={title}
      isMain={sign > 0}
      route="POST /api/admin/multiples/fund"
      draft={(form) => amountDraft(form, (amount) => ({ body: { amount: sign * amount } }))}
      send={(entered) => moveMoney(entered, sign)}
      onDone={reload}
    >
      <Field name="amount" label={strings.columns.amount} inputMode="decimal" required />
    </ActionButton>
  );
  return (
    <Screen
      title={words.title}
      tools={
        <div class="button-row">
          {move(words.moveIn, 1)}
          {move(words.moveOut, -1)}
        </div>
      }
    >
      {!value && <Pending problem={problem} />}
      {value && !figures && <p class="note">{words.olderBook}</p>}
      {figures && (
        <div class="panel stack">
          <Figures
            testId="fund"
            figures={[
              ...AMOUNTS.map((name) => [words.figures[name], formatMoney(figures[name])] as const),
              [words.figures.open, formatCount(figures.open)],
            ]}
          />
          <Meter share={figures.fund > 0 ? figures.reserved / figures.fund : 0} />
          <p class={figures.free > 0 ? "hint" : "note warn"}>{figures.free > 0 ? words.bound : words.full}</p>
        </div>
      )}
      {exposure && exposure.customers.length > 0 && (
        <div class="desk-markets">
          <Panel title={words.results}>
            <Table
              testId="fund-results"
              isNarrow
              rows={exposure.results}
              keyOf={({ gameId, outcome }) => `${gameId} ${outcome}`}
              columns={[
                {
                  name: strings.columns.outcome,
                  kind: "title",
                  cell: ({ label }) => label ?? strings.status.voided,
                },
                {
                  name: strings.columns.market,
                  kind: "wide",
                  cell: ({ gameId, question }) => <a href={`/admin/games/${gameId}`}>{question}</a>,
                },
                {
                  name: words.figures.reserved,
                  kind: "number",
                  cell: ({ reserved }) => formatMoney(reserved),
                },
              ]}
            />
          </Panel>
          <Panel title={words.customers}>
            <Table
              testId="fund-customers"
              isNarrow
              rows={exposure.customers}
              keyOf={({ userId }) => userId}
              columns={[
                {
                  name: strings.columns.who,
                  kind: "title",
                  cell: ({ userId }) => <CustomerLink userId={userId} />,
                },
                { name: words.figures.open, kind: "number", cell: ({ open }) => formatCount(open) },
                {
                  name: words.couldWin,
                  kind: "number",
                  cell: ({ potentialPayout }) => formatMoney(potentialPayout),
                },
              ]}
            />
          </Panel>
        </div>
      )}
    </Screen>
  );
}

function moveMoney({ form, reason }: ActionInput, sign: 1 | -1) {
  const amount = parseMoney(formText(form, "amount"));
  if (amount === null) return strings.notMoney(strings.columns.amount);
  return commands.call("POST /api/admin/multiples/fund", { body: { amount: sign * amount, reason } });
}
