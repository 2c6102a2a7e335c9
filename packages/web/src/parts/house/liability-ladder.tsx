import type { Answer, Book } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { readPages } from "../../api/read-pages.ts";
import { commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatPercent } from "../../text/odds.ts";
import { strings } from "../../strings/staff.ts";
import { Bars } from "../charts/bars.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Panel } from "../staff/panel.tsx";
import { Trouble } from "../staff/trouble.tsx";
import { useThrottled } from "../controls/use-throttled.ts";

interface Risk {
  readonly name: string;
  readonly path: string;
  readonly loss: number;
}

/** The worst case of each game by its id, with the version that it is of. */
type Known = Map<number, { readonly version: number; readonly loss: number }>;

const BARS_MAX = 14;
/** One reading covers every open match of the book. */
const READ_EVERY_MS = 10_000;
const words = strings.ladder;

/** The matches and games on which the house can lose, the largest loss first. */
export function LiabilityLadder({ book }: { book: Book }) {
  const [known] = useState<Known>(new Map());
  const { value: risks, problem } = useAnswer(
    () => readRisks(known),
    [useThrottled(book.index, READ_EVERY_MS)],
  );
  const shown = risks?.slice(0, BARS_MAX) ?? [];
  const rest = risks?.slice(BARS_MAX) ?? [];
  const bankroll = book.house + book.exposure;
  return (
    <Panel title={words.title} testId="ladder">
      <p class="quiet">
        {words.total(
          formatMoney(book.exposure),
          bankroll > 0 ? formatPercent(book.exposure / bankroll) : "–",
        )}
      </p>
      <Trouble of={problem} />
      {!risks && <div class="chart bars" />}
      {risks?.length === 0 && <p class="quiet">{words.none}</p>}
      {shown.length > 0 && (
        <>
          <Bars names={shown.map(({ name }) => name)} values={shown.map(({ loss }) => -loss)} />
          <details>
            <summary>{words.asTable}</summary>
            <ol class="ladder">
              {risks?.map(({ name, path, loss }) => (
                <li key={path}>
                  <a href={path}>{name}</a>
                  <span class="number">{formatMoney(loss)}</span>
                </li>
              ))}
            </ol>
          </details>
        </>
      )}
      {rest.length > 0 && (
        <p class="quiet">
          {words.rest(rest.length, formatMoney(rest.reduce((sum, { loss }) => sum + loss, 0)))}
        </p>
      )}
    </Panel>
  );
}

async function readRisks(known: Known): Promise<Answer<Risk[]>> {
  const risks: Risk[] = [];
  for (const state of ["scheduled", "halfTime", "postponed"] as const) {
    const list = await readPages((cursor) => commands.exposedFixtures({ state, cursor, limit: 50 }));
    if (!list.ok) return list;
    for (const { id, name, exposure } of list.value.items)
      risks.push({ name, path: `/admin/matches/${id}`, loss: -exposure.worst.result });
  }
  for (const status of ["open", "suspended", "closed"]) {
    const list = await readPages((cursor) => commands.games({ status, standalone: true, cursor }));
    if (!list.ok) return list;
    for (const { id, question, version } of list.value.items.filter((game) => game.totalStaked > 0)) {
      if (known.get(id)?.version !== version) {
        const answer = await commands.exposure(id);
        if (!answer.ok) return answer;
        known.set(id, { version, loss: answer.value.worstCase });
      }
      risks.push({ name: question, path: `/admin/games/${id}`, loss: known.get(id)?.loss ?? 0 });
    }
  }
  return { ok: true, index: 0, value: risks.filter(({ loss }) => loss > 0).sort((a, b) => b.loss - a.loss) };
}
