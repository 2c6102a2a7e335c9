import { useRef, useState } from "preact/hooks";
import type { Transaction } from "@quorumbook/client";
import { account, bets, commands, games, multiples, session } from "../../page/client.ts";
import { matchName, pickName } from "../../matches/market-names.ts";
import { formatMoney } from "../../text/money.ts";
import { multipleName } from "../../betting/multiple-name.ts";
import { specialCauseOf } from "../../betting/statement-cause.ts";
import { formatTimeExact } from "../../text/time.ts";
import type { BetRecord } from "../../stores/bets.ts";
import { PagedList } from "../../stores/paged-list.ts";
import { SoldBets } from "../../stores/sold-bets.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { useOlderBets } from "../bets/use-older-bets.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { isFinal } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";

/** Few rows initially, so that the forms below stay within reach. */
const ROWS_FIRST = 10;
const ROWS_STEP = 50;

/** The bettor's own ledger, newest first. Whatever changes the balance brings its newest rows. */
export function Statement({ onRead }: { onRead: () => void }) {
  const [most, setMost] = useState(ROWS_FIRST);
  const [soldBets] = useState(
    () =>
      new SoldBets({
        page: (from) => commands.bets({ status: "cashedOut", cursor: from }),
        take: (sold, asOf) => bets.putAll(sold, asOf),
      }),
  );
  const [ledger] = useState(
    () =>
      new PagedList<Transaction>(
        async (cursor) => {
          const answer = await commands.transactions(cursor);
          if (answer.ok) void soldBets.readFor(answer.value.items);
          return answer;
        },
        (row) => row.seq,
      ),
  );
  const showMore = async (): Promise<void> => {
    await ledger.readMore();
    setMost(most + ROWS_STEP);
  };
  const reading = useRef(Promise.resolve());
  useReading(async () => {
    await (reading.current = reading.current.then(() => ledger.readNewest()));
    onRead();
    return ledger.trouble.peek() === null;
  }, [account.money.value]);
  useOlderBets();

  const known = new Map(bets.all.value.map((bet) => [bet.id, bet]));
  const isCashOut = ({ cause, betId = 0, multipleId, at }: Transaction): boolean => {
    const bet = cause === "payout" ? (known.get(betId) ?? multipleOf(multipleId)) : undefined;
    return bet?.status === "cashedOut" || bet?.cashOuts?.some((part) => part.at === at) === true;
  };
  const names = new Map(bets.all.value.map((bet) => [bet.id, betName(bet)]));
  // A book without a welcome bonus opens each account with an entry of nothing.
  const rows = ledger.items.value.filter(({ cause, amount }) => cause !== "welcome" || amount !== 0);
  // The page knows only the newest multiples.
  const lacking = [...new Set(rows.slice(0, most).flatMap(({ multipleId }) => multipleId ?? []))].filter(
    (id) => !multipleOf(id),
  );
  useReading(() => readMultiples(lacking), [rows.length, most]);
  const trouble = ledger.trouble.value;
  return (
    <section class="panel">
      <div class="panel-head">
        <h2>{strings.account.statement}</h2>
      </div>
      {trouble && (
        <p class="trouble" role="alert">
          {problemText(trouble)}
        </p>
      )}
      {rows.length === 0 ? (
        !trouble && (
          <p class="quiet">{ledger.isLoaded.value ? strings.account.statementNone : strings.loading}</p>
        )
      ) : (
        <div class="scroll">
          <table class="plain stacked statement" data-testid="statement">
            <thead>
              <tr>
                <th scope="col">{strings.account.columns.at}</th>
                <th scope="col">{strings.account.columns.cause}</th>
                <th scope="col" class="number">
                  {strings.account.columns.amount}
                </th>
                <th scope="col" class="number">
                  {strings.account.columns.balance}
                </th>
              </tr>
            </thead>
            <tbody>
              {rows.slice(0, most).map((row) => (
                <tr key={row.seq}>
                  <td>{formatTimeExact(row.at)}</td>
                  <td>
                    {isCashOut(row)
                      ? strings.account.cashOut
                      : (specialCauseOf(row) ?? strings.account.causes[row.cause])}
                    {row.betId !== undefined && (
                      <span class="quiet">
                        {" "}
                        {strings.account.betReference(row.betId)}
                        {names.get(row.betId)}
                      </span>
                    )}
                    {row.multipleId !== undefined && (
                      <span class="quiet"> {multipleText(row.multipleId)}</span>
                    )}
                  </td>
                  <td class={row.amount < 0 ? "number" : "number gain"}>
                    {formatMoney(row.amount, { sign: true })}
                  </td>
                  <td class="number" data-name={strings.account.columns.balance}>
                    {formatMoney(row.balance)}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {(ledger.cursor.value !== null || rows.length > most) && (
        <BusyButton
          type="button"
          class="button wide"
          isBusy={ledger.isLoadingMore.value}
          onClick={() => void showMore()}
        >
          {strings.loadMore}
        </BusyButton>
      )}
    </section>
  );
}

/** `: Arsenal (Arsenal – Chelsea)`, as far as the page has read the bet's names. */
function betName({ gameId, outcome, label, question }: BetRecord): string {
  const game = games.peek(gameId);
  const picked = game?.outcomes.find(({ key }) => key === outcome);
  if (game && picked) return `: ${pickName(game, picked.label)} (${matchName(game)})`;
  return label === undefined ? "" : `: ${label} (${question})`;
}

function multipleOf(id: number | undefined) {
  return multiples.all.value.find((one) => one.id === id);
}

async function readMultiples(ids: readonly number[]): Promise<boolean> {
  const user = session.user.peek();
  for (const id of ids) {
    const answer = await commands.multiple(id);
    if (session.user.peek() !== user) break;
    if (answer.ok) multiples.putAll([answer.value], answer.index);
    else if (!isFinal(answer.problem)) return false;
  }
  return true;
}

/** `Double 7: Draw (Arsenal – Chelsea), Leeds (Leeds – Fulham)` */
function multipleText(id: number): string {
  const multiple = multipleOf(id);
  if (!multiple) return `${strings.multiples.kinds.accumulator} ${id}`;
  const labels = multiple.legs.flatMap(({ picks }) =>
    picks.map(({ label, question }) => `${label} (${question})`),
  );
  return `${multipleName(multiple)} ${id}: ${labels.join(", ")}`;
}
