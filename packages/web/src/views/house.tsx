import { book, commands } from "../page/client.ts";
import { formText } from "../input/form-text.ts";
import { formatMoney, parseMoney } from "../text/money.ts";
import { formatTimeExact } from "../text/time.ts";
import { Field } from "../parts/controls/field.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { HouseRules } from "../parts/house/house-rules.tsx";
import { LiabilityLadder } from "../parts/house/liability-ladder.tsx";
import { InPlayRules } from "../parts/house/in-play-rules.tsx";
import { RiskRules } from "../parts/house/risk-rules.tsx";
import { ActionButton, type ActionInput } from "../parts/staff/action-dialog.tsx";
import { ExportButton } from "../parts/staff/export-button.tsx";
import { Subject } from "../parts/staff/links.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Figures, Panel, Screen, Signed } from "../parts/staff/panel.tsx";
import { Trouble } from "../parts/staff/trouble.tsx";
import { useThrottled } from "../parts/controls/use-throttled.ts";
import { strings } from "../strings/staff.ts";
import { amountDraft } from "../parts/staff/summary.tsx";

const FIGURES = ["house", "escrow", "exposure", "owedToCustomers", "openStakes", "debts"] as const;
const READ_EVERY_MS = 1_000;
const { columns, house: words } = strings;

/** The house's money, rules, risks and statement. */
export function HousePage() {
  const pushed = book.book.value;
  const {
    value: read,
    problem,
    reload,
  } = useAnswer(() => commands.book(), [useThrottled(book.changedAt.value, READ_EVERY_MS)]);
  const money = { ...read, ...(pushed && pushed.index > (read?.index ?? 0) && pushed) };
  return (
    <Screen
      title={words.title}
      tools={
        <ActionButton
          title={words.addMoney}
          action={words.addMoney}
          isMain
          route="POST /api/admin/bankroll"
          draft={(form) => amountDraft(form)}
          send={addMoney}
          onDone={reload}
        >
          <Field name="amount" label={columns.amount} inputMode="decimal" required />
        </ActionButton>
      }
    >
      <div class="panel">
        <Figures
          testId="book"
          figures={FIGURES.map((name) => [
            words.figures[name],
            money[name] === undefined ? "…" : formatMoney(money[name]),
          ])}
        />
      </div>
      <Trouble of={problem} />
      <HouseRules />
      <RiskRules />
      <InPlayRules />
      {read && <LiabilityLadder book={read} />}
      {read && <Statement house={read.house} />}
    </Screen>
  );
}

function addMoney({ form, reason }: ActionInput) {
  const amount = parseMoney(formText(form, "amount"));
  return amount === null ? strings.notMoney(columns.amount) : commands.addBankroll(amount, reason);
}

function Statement({ house }: { house: number }) {
  return (
    <Panel
      title={words.statement}
      tools={
        <ExportButton
          file="house.csv"
          read={(cursor) => commands.houseStatement({ cursor, limit: 200 })}
          columns={{
            index: (row) => row.index,
            at: (row) => row.at,
            cause: (row) => row.cause,
            fixtureId: (row) => row.fixtureId,
            gameId: (row) => row.gameId,
            userId: (row) => row.userId,
            amount: (row) => ({ money: row.amount }),
            house: (row) => ({ money: row.house }),
          }}
        />
      }
    >
      <PagedTable
        testId="house-statement"
        isLogged
        read={(cursor) => commands.houseStatement({ cursor, limit: 20 })}
        inputs={[house]}
        keyOf={(row) => JSON.stringify(row)}
        columns={[
          { name: columns.what, kind: "title", cell: ({ cause }) => words.causes[cause] },
          { name: columns.on, kind: "wide", cell: (row) => <Subject {...row} /> },
          { name: columns.time, cell: ({ at }) => formatTimeExact(at) },
          { name: columns.amount, kind: "number", cell: ({ amount }) => <Signed amount={amount} /> },
          { name: words.figures.house, kind: "number", cell: (row) => formatMoney(row.house) },
        ]}
      />
    </Panel>
  );
}
