import { business as words } from "../../strings/business.ts";
import { formatCount } from "../../text/number.ts";
import { countsOf } from "../inbox/counts-of.ts";
import { inbox, inboxProblem } from "../inbox/use-inbox.ts";
import { Panel } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";

export function NeedsYou() {
  const counts = inbox.value && countsOf(inbox.value).filter(([, count]) => count > 0);
  return (
    <Panel title={words.needsYou} testId="needs-you">
      {!counts && <Pending problem={inboxProblem.value} />}
      {counts?.length === 0 && <p class="quiet">{words.nothingWaits}</p>}
      <div class="link-rows">
        {counts?.map(([kind, count]) => (
          <a key={kind} href="/admin/inbox">
            <span>{words.waiting[kind]}</span> <b>{formatCount(count)}</b>
          </a>
        ))}
      </div>
    </Panel>
  );
}
