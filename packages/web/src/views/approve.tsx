import { type Approval, readApproval } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { commands, session } from "../page/client.ts";
import { BusyButton } from "../parts/controls/busy-button.tsx";
import { ONCE, useAnswer } from "../parts/controls/use-answer.ts";
import { useSubmit } from "../parts/controls/use-submit.ts";
import { hasChanged } from "../parts/inbox/bound-figures.ts";
import { leftUndone } from "../parts/inbox/request-entry.tsx";
import { RequestFacts } from "../parts/inbox/request-facts.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { readSummary } from "../parts/staff/summary.tsx";
import { Trouble } from "../parts/staff/trouble.tsx";
import { strings } from "../strings/staff.ts";

const words = strings.approval;

/** Shows a request that the inbox could not take, and that another admin has sent as a link. */
export function ApprovePage() {
  const [text, setText] = useState(location.hash.slice(1));
  useEffect(() => {
    const follow = (): void => setText(location.hash.slice(1));
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  const approval = readApproval(text);
  return (
    <Screen title={words.title}>
      {approval && !approval.lacksBody ? (
        <Request key={text} text={text} approval={approval} />
      ) : (
        <Trouble of={words.broken} />
      )}
    </Screen>
  );
}

function Request({ text, approval }: { text: string; approval: Approval }) {
  const [isDone, setDone] = useState(false);
  const [left, setLeft] = useState<string>();
  const { isBusy, trouble, onSubmit } = useSubmit(
    () => commands.approve(text),
    (answer) => {
      setDone(true);
      setLeft(leftUndone(answer));
    },
  );
  const summary = useAnswer(() => readSummary(approval), [], ONCE);
  const isOwn = approval.by === session.user.value?.id;
  return (
    <form class="panel form" onSubmit={onSubmit}>
      <RequestFacts request={approval} summary={summary} />
      {summary.value && hasChanged(approval, summary.value) && <p class="caution">{words.notBinding}</p>}
      <Trouble of={isOwn ? words.own : (left ?? trouble)} />
      <p class="gain" role="status">
        {isDone && left === undefined && words.done}
      </p>
      <BusyButton type="submit" class="button primary" isBusy={isBusy || isDone} disabled={isOwn}>
        {words.approve}
      </BusyButton>
    </form>
  );
}
