import type { Answer, RouteAnswer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, paymentChanges, refreshes } from "../../page/client.ts";
import { formatTimeExact } from "../../text/time.ts";
import { cashier } from "../../strings/cashier.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { CustomerLink } from "../staff/links.tsx";
import { May } from "../staff/may.tsx";
import { Panel } from "../staff/panel.tsx";
import { type Compared, Comparison } from "./comparison.tsx";
import { StatementDialog } from "./statement-dialog.tsx";

type Restore = NonNullable<RouteAnswer<"GET /api/admin/restore">["restore"]>;

const words = cashier.restore;
const READ_EVERY_MS = 1_000;
/** What a restore has dropped stays in view for so long after the comparison. */
const SHOWN_MS = 7 * 86_400_000;

export function useRestore() {
  const changes = useThrottled(paymentChanges.value, READ_EVERY_MS);
  return useAnswer(() => commands.call("GET /api/admin/restore", { query: {} }), [changes, refreshes.value])
    .value;
}

/** Leads an admin from any screen of the desk to a restore that is still open. */
export function RestoreNotice() {
  return useRestore()?.restore?.comparedAt === null ? (
    <p class="caution" data-testid="restore-notice">
      <a href="/admin/payments">{words.notice}</a>
    </p>
  ) : null;
}

/** Why withdrawals wait, which time the book lacks, and the comparison with the provider's statement. */
export function AfterRestore({ restore, hold }: RouteAnswer<"GET /api/admin/restore">) {
  const [compared, setCompared] = useState<Compared>();
  const isOpen = restore?.comparedAt === null;
  const onDone = (answer: Compared): void => {
    if (answer.file !== undefined) setCompared(answer);
    paymentChanges.value++;
  };
  if (restore === null || Date.parse(restore.comparedAt ?? "") + SHOWN_MS < Date.now())
    return hold === null ? null : <p class="caution">{hold}</p>;
  return (
    <Panel title={words.title} testId="restore">
      <p>{words.lacks(formatTimeExact(restore.lacksFrom), formatTimeExact(restore.lacksUntil))}</p>
      {hold === null ? (
        <p role="status">{words.goOn}</p>
      ) : (
        <p class="caution">{isOpen ? words.held : hold}</p>
      )}
      {restore.inDoubtCount > 0 && <p>{words.inDoubt(restore.inDoubtCount)}</p>}
      {restore.suspended > 0 && <p>{words.suspended(restore.suspended)}</p>}
      {restore.isStopped && <p class="caution">{words.stopped}</p>}
      {/* A cashier may compare on ordinary days, but this comparison is for those who may report lost payments. */}
      <May call="POST /api/admin/payments/report">
        <span class="button-row">
          {isOpen && (
            <DialogButton
              text={words.compare}
              dialog={(close) => (
                <StatementDialog from={restore.statementFrom} onDone={onDone} onClose={close} />
              )}
            />
          )}
          {isOpen && (
            <ActionButton
              title={words.accept}
              action={words.accept}
              route="POST /api/admin/payments/reconcile"
              hint={words.acceptHint}
              isDangerous
              send={({ reason }) =>
                commands.call("POST /api/admin/payments/reconcile", { query: {}, body: { accept: reason } })
              }
              onDone={onDone}
            />
          )}
          {restore.suspended > 0 && !restore.isStopped && (
            <ActionButton
              title={words.resume}
              action={words.resume}
              hint={words.resumeHint}
              reason="none"
              send={resume}
              onDone={() => refreshes.value++}
            />
          )}
        </span>
      </May>
      {compared && <Comparison of={compared} />}
      {restore.droppedCount > 0 && <Dropped {...restore} />}
    </Panel>
  );
}

function Dropped({ dropped, droppedCount }: Restore) {
  return (
    <>
      <p>{words.dropped(dropped.length, droppedCount)}</p>
      <Table
        testId="dropped"
        rows={dropped}
        keyOf={(each) => Object.values(each).join()}
        columns={[
          { name: cashier.kind, kind: "title", cell: ({ kind }) => words.droppedKinds[kind] },
          {
            name: words.subject,
            cell: ({ kind, subject }) =>
              kind === "result" ? subject : <CustomerLink userId={subject.replace("id:", "")} />,
          },
          { name: cashier.columns.time, cell: ({ at }) => formatTimeExact(at) },
          { name: words.detail, kind: "wide", cell: ({ detail }) => detail },
        ]}
      />
    </>
  );
}

/** Resumes only what the restore has suspended. */
async function resume(): Promise<Answer<unknown>> {
  const body = { afterRestore: true } as const;
  for (let cursor: string | null = null; ;) {
    const query: { cause: "restore"; cursor?: string } = {
      cause: "restore",
      ...(cursor !== null && { cursor }),
    };
    const page: Answer<RouteAnswer<"GET /api/admin/stops">> = await commands.call("GET /api/admin/stops", {
      query,
    });
    if (!page.ok) return page;
    for (const { fixtureId, gameIds } of page.value.items) {
      const resumed = await (fixtureId
        ? commands.call("POST /api/fixtures/:id/resume", { params: { id: fixtureId }, body })
        : commands.call("POST /api/games/:id/resume", { params: { id: gameIds[0] ?? 0 }, body }));
      if (!resumed.ok) return resumed;
    }
    cursor = page.value.nextCursor;
    if (cursor === null) return page;
  }
}
