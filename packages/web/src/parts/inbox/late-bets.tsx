import { commands, fixtures } from "../../client.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { VoidPreview } from "../house/void-preview.tsx";
import { CustomerLink, MatchLink } from "../staff/links.tsx";
import { Pending } from "../staff/trouble.tsx";
import { Press } from "./press.tsx";
import type { Inbox } from "./use-inbox.ts";

/** The bets that may have known of a goal or a red card. One press voids exactly those that are shown. */
export function LateBets({ late }: { late: Inbox["lateBets"][number] }) {
  const { fixtureId: id, side, redCard, from, until, count, favoured } = late;
  const {
    value: voiding,
    problem,
    reload,
  } = useAnswer(
    () => commands.call("GET /api/admin/fixtures/:id/positions", { params: { id }, query: { from, until } }),
    [count],
  );
  const kind = favoured ? "foreseen" : redCard ? "lateCard" : "late";
  const reason = words[`${kind}Reason`];
  const body = { from, until, reason, publicReason: reason, previewHash: voiding?.previewHash ?? "" };
  return (
    <>
      <h2>{words[kind](fixtures.find(id)?.participants[side - 1] ?? String(side))}</h2>
      <MatchLink id={id} />
      {favoured?.map(({ userId, why }) => (
        <p key={userId}>
          <CustomerLink userId={userId} /> {words.favoured[why]}
        </p>
      ))}
      {favoured && <p class="quiet">{words.foreseenHint}</p>}
      {voiding ? <VoidPreview voiding={voiding} /> : <Pending problem={problem} />}
      <div class="button-row">
        <Press
          text={words.voidLate}
          isPrimary={!favoured}
          disabled={!voiding}
          send={(key) =>
            commands
              .call("POST /api/fixtures/:id/void-bets", { params: { id }, query: {}, body }, key)
              .finally(reload)
          }
        />
        <Press
          text={words.pass}
          send={(key) =>
            commands.call(
              "POST /api/admin/fixtures/:id/pass-late-bets",
              { params: { id }, body: { until } },
              key,
            )
          }
        />
      </div>
    </>
  );
}
