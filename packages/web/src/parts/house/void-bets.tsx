import { SINCE } from "@quorumbook/betting-core/internal";
import type { Answer, Game, VoidedBets } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, notices, rules, serverClock } from "../../page/client.ts";
import { marketTitle } from "../../trading/desk-markets.ts";
import { formText } from "../../input/form-text.ts";
import { formatMoney } from "../../text/money.ts";
import { may } from "../../page/may.ts";
import { strings } from "../../strings/staff.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Choice } from "../controls/field.tsx";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import { countOf, hasDryRuns, VoidPreview } from "./void-preview.tsx";

interface VoidBetsProps {
  readonly markets: readonly Game[];
  /** The time from which bets are suspect, in milliseconds; the present unless stated. */
  readonly from?: number | undefined;
  /** Bets from this time on stand. */
  readonly until?: number | undefined;
}

interface Period {
  readonly from: string;
  readonly until?: string;
}

/** A preview of several markets of an older book names those that have bets to void. */
type Preview = VoidedBets & { readonly gameIds?: readonly number[] };

const words = strings.admin;

/** Voids the bets that came after a moment, such as a goal: on one market, or on all of a match. */
export function VoidBetsButton({
  markets,
  from,
  until,
  text = words.voidBets,
}: VoidBetsProps & { text?: string }) {
  const standing = markets.filter(({ status }) => status !== "voided");
  if (standing.length === 0 || !may("POST /api/games/:id/void-bets")) return null;
  return (
    <DialogButton
      text={text}
      dialog={(close) => <VoidBetsDialog markets={standing} from={from} until={until} onClose={close} />}
    />
  );
}

function VoidBetsDialog({ markets, from, until, onClose }: VoidBetsProps & { onClose: () => void }) {
  const [initial] = useState<Period>(() => ({
    from: new Date(Math.floor((from ?? serverClock.now.peek()) / 1000) * 1000).toISOString(),
    ...(until !== undefined && { until: new Date(Math.ceil(until / 1000) * 1000).toISOString() }),
  }));
  const [asked, setAsked] = useState<{ period: Period; only: number }>({
    period: initial,
    only: 0,
  });
  const chosen = markets.filter(({ id }) => asked.only === 0 || id === asked.only);
  const {
    value: preview,
    problem,
    reload,
  } = usePreview(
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
      route="POST /api/games/:id/void-bets"
      hint={words.voidBetsHint}
      isDangerous
      isPublic
      disabled={hasDryRuns.value && (!preview || countOf(preview) === 0)}
      send={async (entered) => {
        const answer = await voidBets(chosen, asked.period, preview ?? {}, entered);
        if (!answer.ok && answer.problem.code === "preview_stale") reload();
        return answer;
      }}
      onInput={(form) =>
        setAsked({
          period: { from: "", ...formTime(form, "from"), ...formTime(form, "until") },
          only: Number(formText(form, "market")),
        })
      }
      onDone={announce}
      onClose={onClose}
    >
      <TimeInput name="from" label={words.from} initial={initial.from} withSeconds required />
      <TimeInput name="until" label={words.until} initial={initial.until} withSeconds />
      {markets.length > 1 && <Choice name="market" label={strings.columns.market} choices={choices} />}
      {preview ? (
        <VoidPreview voiding={preview} />
      ) : (
        hasDryRuns.value && asked.period.from !== "" && <Pending problem={problem} />
      )}
    </ActionDialog>
  );
}

/** From version 4 on, one request reaches all markets of a match. */
function wholeMatchOf(markets: readonly Game[]): number | undefined {
  return markets.length > 1 && (rules.peek()?.version ?? 1) >= SINCE.positions
    ? markets[0]?.fixtureId
    : undefined;
}

async function previewOf(markets: readonly Game[], period: Period): Promise<Answer<Preview>> {
  const match = wholeMatchOf(markets);
  if (match !== undefined)
    return commands.call("GET /api/admin/fixtures/:id/positions", { params: { id: match }, query: period });
  const request = { query: { dryRun: "true" }, body: { ...period, reason: words.voidBets } } as const;
  const answers = await Promise.all(
    markets.map(({ id }) => commands.call("POST /api/games/:id/void-bets", { ...request, params: { id } })),
  );
  const sum = { voided: 0, refunded: 0, betIds: [] as number[], gameIds: [] as number[] };
  for (const [position, answer] of answers.entries()) {
    if (!answer.ok || answers.length === 1) return answer;
    sum.voided += answer.value.voided;
    sum.refunded += answer.value.refunded;
    sum.betIds.push(...(answer.value.betIds ?? []));
    if (answer.value.voided > 0) sum.gameIds.push(markets[position]?.id ?? 0);
  }
  return { ok: true, value: sum, index: 0 };
}

/** An older book needs a request for each market, which stop at the first refusal. Sending them again is safe. */
async function voidBets(
  markets: readonly Game[],
  period: Period,
  { previewHash, gameIds }: Partial<Preview>,
  { reason, shown, force, key }: ActionInput,
): Promise<Answer<VoidedBets>> {
  const request = {
    ...period,
    reason,
    ...shown,
    ...(force && { force }),
    ...(previewHash && { previewHash }),
  };
  const match = wholeMatchOf(markets);
  if (match !== undefined) return commands.voidFixtureBets(match, request, key);
  const sum = { voided: 0, refunded: 0 };
  for (const { id } of markets.filter((game) => gameIds?.includes(game.id) ?? true)) {
    const answer = await commands.voidBets(id, request, `${key}-${id}`);
    if (markets.length === 1) return answer;
    if (!answer.ok) {
      if (sum.voided > 0) announce(sum);
      return answer;
    }
    sum.voided += answer.value.voided;
    sum.refunded += answer.value.refunded;
  }
  return { ok: true, value: sum, index: 0 };
}

function announce(done: VoidedBets): void {
  const singles = words.betsVoided(done.voided, formatMoney(done.refunded));
  notices.show("plain", `${singles} ${words.othersVoided(done)}`.trim());
}
