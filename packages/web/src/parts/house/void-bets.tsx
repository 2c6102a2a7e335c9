import type { Answer, Game, VoidedBets } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, notices, serverClock } from "../../page/client.ts";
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
import { countOf, VoidPreview } from "./void-preview.tsx";
import { ANY_REASON } from "../staff/summary.tsx";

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
    asked.period.from === "" ? null : () => previewOf(chosen, asked.period),
  );
  const choices = {
    0: words.allMarkets,
    ...Object.fromEntries(markets.map((game) => [game.id, marketTitle(game)])),
  };
  return (
    <ActionDialog
      title={words.voidBets}
      action={words.voidBetsConfirm}
      route={`POST /api/${chosen.length > 0 && scopeOf(chosen).isMatch ? "fixtures" : "games"}/:id/void-bets`}
      draft={() =>
        preview ? { id: scopeOf(chosen).id, body: { ...asked.period, reason: ANY_REASON } } : null
      }
      hint={words.voidBetsHint}
      isDangerous
      isPublic
      disabled={!preview || countOf(preview) === 0}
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
        asked.period.from !== "" && <Pending problem={problem} />
      )}
    </ActionDialog>
  );
}

/** Several markets are always those of one match, and one request reaches them all. */
function scopeOf(markets: readonly Game[]): { readonly isMatch: boolean; readonly id: number } {
  const { id = 0, fixtureId } = markets[0] ?? {};
  return markets.length > 1 && fixtureId !== undefined
    ? { isMatch: true, id: fixtureId }
    : { isMatch: false, id };
}

function previewOf(markets: readonly Game[], period: Period): Promise<Answer<VoidedBets>> {
  const { isMatch, id } = scopeOf(markets);
  if (isMatch)
    return commands.call("GET /api/admin/fixtures/:id/positions", { params: { id }, query: period });
  const body = { ...period, reason: words.voidBets };
  return commands.call("POST /api/games/:id/void-bets", { params: { id }, query: { dryRun: "true" }, body });
}

function voidBets(
  markets: readonly Game[],
  period: Period,
  { previewHash }: Partial<VoidedBets>,
  { reason, shown, force }: ActionInput,
): Promise<Answer<VoidedBets>> {
  const request = {
    ...period,
    reason,
    ...shown,
    ...(force && { force }),
    ...(previewHash && { previewHash }),
  };
  const { isMatch, id } = scopeOf(markets);
  return isMatch ? commands.voidFixtureBets(id, request) : commands.voidBets(id, request);
}

function announce(done: VoidedBets): void {
  const singles = words.betsVoided(done.voided, formatMoney(done.refunded));
  notices.show("plain", `${singles} ${words.othersVoided(done)}`.trim());
}
