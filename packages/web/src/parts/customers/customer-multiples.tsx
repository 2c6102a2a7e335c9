// A multiple in a customer's story.
import type { Multiple } from "@quorumbook/client";
import { commands, notices } from "../../page/client.ts";
import { cashOutSentence, multipleSentence } from "../../betting/bet-sentence.ts";
import { formatMoney } from "../../text/money.ts";
import { multipleName } from "../../betting/multiple-name.ts";
import { multipleReturn } from "../../betting/potential-return.ts";
import { formatOdds } from "../../text/odds.ts";
import { formatTimeExact } from "../../text/time.ts";
import { strings } from "../../strings/staff.ts";
import { useScoreCorrections } from "../bets/use-score-corrections.ts";
import { Facts } from "../controls/facts.tsx";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { May } from "../staff/may.tsx";
import { MultipleReceipt } from "./customer-receipts.tsx";
import { type Owner, ReadOut, StoryLine } from "./story-line.tsx";
import { VoidSaleButton } from "./void-sale-button.tsx";
import { Waiting } from "../staff/waiting.tsx";
import { ANY_REASON } from "../staff/summary.tsx";

const words = strings.customers;

export function MultipleLine({
  multiple,
  owner,
  startsOpen,
}: {
  multiple: Multiple;
  owner: Owner;
  startsOpen: boolean;
}) {
  const { id, legs, status, cost, placedAt } = multiple;
  return (
    <StoryLine
      title={`${multipleName(multiple)} M${id}`}
      about={legs.flatMap(({ picks }) => picks.map(({ label }) => label)).join(", ")}
      amount={formatMoney(cost)}
      at={placedAt}
      badge={{ text: strings.betStatus[status], status }}
      startsOpen={startsOpen}
    >
      <MultipleStory multiple={multiple} owner={owner} />
    </StoryLine>
  );
}

function fateOf({ grade, deduction }: Multiple["legs"][number]["picks"][number]): string {
  if (grade === undefined) return strings.betStatus.open;
  const fate =
    grade === "void" ? strings.betStatus.void : (strings.desk.grades[grade] ?? words.deadHeat(grade));
  return deduction ? fate + words.deducted(deduction) : fate;
}

function MultipleStory({ multiple, owner: { revision, onChange } }: { multiple: Multiple; owner: Owner }) {
  const { id, legs, status, cost } = multiple;
  const { value: now } = useAnswer(
    () => commands.call("GET /api/admin/multiples/:id", { params: { id }, query: {} }),
    [status === "open" && revision],
    ONCE,
  );
  const scores = useScoreCorrections(multiple);
  return (
    <>
      <ReadOut sentence={multipleSentence(multiple, scores)} />
      {now?.cashOut && <ReadOut sentence={cashOutSentence(now.cashOut)} />}
      <ul class="quiet">
        {legs.flatMap(({ picks, odds }) =>
          picks.map((pick) => (
            <li key={pick.gameId}>
              {words.pick(pick.label, pick.question, formatOdds(odds, "decimal"), fateOf(pick))}
            </li>
          )),
        )}
      </ul>
      <Facts
        testId="multiple-facts"
        facts={[
          [words.placedAt, formatTimeExact(multiple.placedAt)],
          ...(multiple.status === "open"
            ? [[words.couldPay, formatMoney(multipleReturn(multiple))] as const]
            : []),
          [words.number, `M${id}`],
          [words.logEntry, String(multiple.index)],
        ]}
      />
      <MultipleReceipt multiple={multiple} />
      <Waiting about={`multiples/${id}`} />
      {status !== "void" && (
        <May call="POST /api/admin/multiples/:id/void">
          <div class="button-row">
            <ActionButton
              title={words.voidMultiple(id)}
              route="POST /api/admin/multiples/:id/void"
              draft={() => ({ id, body: { reason: ANY_REASON } })}
              action={strings.admin.void}
              hint={words.voidMultipleHint(formatMoney(cost))}
              isDangerous
              isPublic
              send={({ reason, shown, force }) =>
                commands.call("POST /api/admin/multiples/:id/void", {
                  params: { id },
                  body: { reason, ...shown, ...(force && { force }) },
                })
              }
              onDone={() => {
                notices.show("good", words.multipleVoided(id));
                onChange();
              }}
            />
            <VoidSaleButton of="multiples" sold={multiple} onDone={onChange} />
          </div>
        </May>
      )}
    </>
  );
}
