import type { Answer, Game, VoidedBets } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, notices, serverClock } from "../../client.ts";
import { marketTitle } from "../../format/desk-markets.ts";
import { formText } from "../../format/form-text.ts";
import { formatMoney } from "../../format/money.ts";
import { strings } from "../../strings/staff.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Choice } from "../controls/field.tsx";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import { hasDryRuns, VoidPreview, type Voiding } from "./void-preview.tsx";

interface VoidBetsProps {
  readonly markets: readonly Game[];
  /** The time from which bets are suspect, in milliseconds; the present unless stated. */
  readonly from?: number | undefined;
}

interface Period {
  readonly from: string;
  readonly until?: string;
}

const words = strings.admin;

/** Voids the bets that came after a moment, such as a goal: on one market, or on all of a match. */
export function VoidBetsButton({ markets, from, text = words.voidBets }: VoidBetsProps & { text?: string }) {
  const standing = markets.filter(({ status }) => status !== "voided");
  if (standing.length === 0) return null;
  return (
    <DialogButton
      text={text}
      dialog={(close) => <VoidBetsDialog markets={standing} from={from} onClose={close} />}
    />
  );
}

function VoidBetsDialog({ markets, from, onClose }: VoidBetsProps & { onClose: () => void }) {
  const [initial] = useState(() =>
    new Date(Math.floor((from ?? serverClock.now.peek()) / 1000) * 1000).toISOString(),
  );
  const [asked, setAsked] = useState<{ period: Period; only: number }>({
    period: { from: initial },
    only: 0,
  });
  const chosen = markets.filter(({ id }) => asked.only === 0 || id === asked.only);
  const { value: preview, problem } = usePreview(
    JSON.stringify(asked),
    asked.period.from === "" || !hasDryRuns.value ? null : () => previewOf(chosen, asked.period),
  );
  const choices = {
    0: words.allMarkets,
    ...Object.fromEntries(markets.map((game) => [game.id, marketTitle(game)])),
  };
  return (
    <ActionDialog
      title={words.voidBets}
      action={words.voidBetsConfirm}
      hint={words.voidBetsHint}
      isDangerous
      isPublic
      disabled={hasDryRuns.value && !preview?.voided}
      send={(entered) =>
        voidBets(
          chosen.filter(({ id }) => preview?.gameIds.includes(id) ?? true),
          asked.period,
          entered,
        )
      }
      onInput={(form) =>
        setAsked({
          period: { from: "", ...formTime(form, "from"), ...formTime(form, "until") },
          only: Number(formText(form, "market")),
        })
      }
      onDone={announce}
      onClose={onClose}
    >
      <TimeInput name="from" label={words.from} initial={initial} withSeconds required />
      <TimeInput name="until" label={words.until} withSeconds />
      {markets.length > 1 && <Choice name="market" label={strings.columns.market} choices={choices} />}
      {preview ? (
        <VoidPreview voiding={preview} />
      ) : (
        hasDryRuns.value && asked.period.from !== "" && <Pending problem={problem} />
      )}
    </ActionDialog>
  );
}

async function previewOf(
  markets: readonly Game[],
  period: Period,
): Promise<Answer<Voiding & { gameIds: number[] }>> {
  const sum = { voided: 0, refunded: 0, betIds: [] as number[], gameIds: [] as number[] };
  const request = { query: { dryRun: "true" }, body: { ...period, reason: words.voidBets } } as const;
  const answers = await Promise.all(
    markets.map(({ id }) => commands.call("POST /api/games/:id/void-bets", { ...request, params: { id } })),
  );
  for (const [position, answer] of answers.entries()) {
    if (!answer.ok) return answer;
    sum.voided += answer.value.voided;
    sum.refunded += answer.value.refunded;
    sum.betIds.push(...(answer.value.betIds ?? []));
    if (answer.value.voided > 0) sum.gameIds.push(markets[position]?.id ?? 0);
  }
  return { ok: true, value: sum, index: 0 };
}

/** Stops at the first refusal. Sending it again is safe: a void bet stays void. */
async function voidBets(
  markets: readonly Game[],
  period: Period,
  { reason, shown, force, key }: ActionInput,
): Promise<Answer<VoidedBets>> {
  const request = { ...period, reason, ...shown, ...(force && { force }) };
  const sum = { voided: 0, refunded: 0 };
  for (const { id } of markets) {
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
