import { useState } from "preact/hooks";
import { commands, notices } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { inbox } from "../../strings/inbox.ts";
import { formatMoney } from "../../text/money.ts";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { userName } from "../staff/links.tsx";
import { Pending, Trouble } from "../staff/trouble.tsx";
import { type Inbox, readInbox } from "../staff/use-inbox.ts";
import { usePreview } from "../staff/use-preview.ts";

const ROUTE = "POST /api/admin/inbox/decline-all";
/** Fewer entries are quickly declined one by one. */
const ENTRIES_MIN = 3;
const words = inbox.declineAll;

interface Source {
  readonly title: string;
  readonly body: { readonly by: string } | { readonly feed: string };
}

/** A button for each author or feed that has several entries in the inbox. */
export function DeclineAll({ waiting: { approvals, proposals } }: { waiting: Inbox }) {
  const [chosen, choose] = useState<Source | null>(null);
  if (!may(ROUTE)) return null;
  const sources = [
    ...frequent(approvals.map(({ by }) => by)).map(([by, count]) => ({
      title: words.of(userName(by), count),
      body: { by },
    })),
    ...frequent(proposals.map(({ feed }) => feed)).map(([feed, count]) => ({
      title: words.of(feed, count),
      body: { feed },
    })),
  ];
  return (
    <>
      {sources.length > 0 && (
        <p class="button-row decline-all">
          {sources.map((source) => (
            <button key={source.title} type="button" class="button" onClick={() => choose(source)}>
              {source.title}
            </button>
          ))}
        </p>
      )}
      {chosen && <Question source={chosen} onClose={() => choose(null)} />}
    </>
  );
}

function Question({ source: { title, body }, onClose }: { source: Source; onClose: () => void }) {
  const {
    value: effect,
    problem,
    reload,
  } = usePreview(body, () => commands.call(ROUTE, { query: { dryRun: "true" }, body }));
  const { isBusy, trouble, onSubmit } = useSubmit(
    async () => {
      const answer = await commands.call(ROUTE, {
        query: {},
        body: { ...body, previewHash: effect?.previewHash ?? "" },
      });
      if (!answer.ok && answer.problem.code === "preview_stale") reload();
      return answer;
    },
    ({ declined }) => {
      notices.show("good", words.done(declined));
      onClose();
      void readInbox();
    },
  );
  return (
    <Dialog title={title} onClose={onClose}>
      <form class="form" onSubmit={onSubmit}>
        {effect ? (
          <p>
            {words.effect(effect.declined, effect.markets, effect.withdrawals, formatMoney(effect.amount))}
          </p>
        ) : (
          <Pending problem={problem} />
        )}
        <Trouble of={trouble} />
        <DialogButtons
          kind="danger"
          action={words.action}
          isBusy={isBusy}
          disabled={!effect}
          onClose={onClose}
        />
      </form>
    </Dialog>
  );
}

function frequent(names: readonly string[]): [name: string, count: number][] {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].filter(([, count]) => count >= ENTRIES_MIN);
}
