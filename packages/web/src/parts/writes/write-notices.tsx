// Says what became of each write that its form could not tell of. A notice stays until its user closes it.
import { ownWrites, refreshes, session, writes } from "../../page/client.ts";
import { hasMoney } from "../../page/has-money.ts";
import { router } from "../../page/routing.ts";
import { writeWords as words } from "../../strings/writes.ts";
import { formatTime } from "../../text/time.ts";
import { isUnderWay, type Write } from "../../writes/write.ts";
import { Dialog } from "../controls/dialog.tsx";
import { outcomeOf, titleOf } from "./describe-write.ts";
import { LastingNotice } from "./lasting-notice.tsx";
import { SessionNotice } from "./session-notice.tsx";

const TONES = {
  sending: "open",
  retrying: "open",
  unknown: "open",
  waiting: "open",
  filed: "open",
  begun: "open",
  done: "good",
  refused: "bad",
};
/** A round of picks can leave ten notices. */
const CLOSE_ALL_FROM = 3;

export function WriteNotices() {
  // Amounts cannot be shown before the currency is known.
  const userId = refreshes.value > 0 ? session.user.value?.id : undefined;
  const own = userId === undefined ? [] : ownWrites.value;
  const [question] = writes.questions.value;
  // The round counts the picks that are under way, and the question shows its own write.
  const shown = own.filter(
    (write) =>
      write.state !== "sending" &&
      !write.isHidden &&
      write.key !== question?.key &&
      !(write.basis && isUnderWay(write) && hasRoundInSight()),
  );
  // A refusal has to be read.
  const done = shown.filter(({ state }) => state === "done");
  return (
    <div class="lasting-notices">
      <SessionNotice />
      {done.length >= CLOSE_ALL_FROM && (
        <button
          type="button"
          class="button small"
          onClick={() => done.forEach(({ key }) => writes.dismiss(key))}
        >
          {words.dismissDone(done.length)}
        </button>
      )}
      {shown.toReversed().map((write) => (
        <WriteNotice
          key={write.key}
          write={write}
          onClose={isUnderWay(write) ? undefined : () => writes.dismiss(write.key)}
        />
      ))}
      {question && (
        <SecondTime
          key={question.key}
          earlier={own.find(({ key }) => key === question.key)}
          answer={question.answer}
        />
      )}
    </div>
  );
}

function hasRoundInSight(): boolean {
  return ["round", "match"].includes(router.route.value.page);
}

function WriteNotice(props: { write: Write; onClose?: (() => void) | undefined; onResend?: () => void }) {
  const { write } = props;
  const canResend = (write.state === "unknown" || write.state === "begun") && writes.canResend(write);
  const isOfMoney = /^\/api\/(bets|multiples|deposits|withdrawals|payments|allowance)/.test(write.path);
  const resend = (): void => {
    writes.resend(write.key);
    props.onResend?.();
  };
  return (
    <LastingNotice tone={TONES[write.state]} state={write.state} onClose={props.onClose}>
      <p>
        <b>{titleOf(write)}</b> <small>{formatTime(new Date(write.sentAt).toISOString())}</small>
      </p>
      <p>{outcomeOf(write, canResend)}</p>
      {canResend && (
        <button type="button" class="button small" onClick={resend}>
          {words.resend}
        </button>
      )}
      {isUnderWay(write) && (
        <button
          type="button"
          class="button small"
          onClick={() => writes.stop(({ key }) => key === write.key)}
        >
          {words.stop}
        </button>
      )}
      {write.state === "unknown" && !canResend && isOfMoney && hasMoney() && (
        <a class="link" href="/account" onClick={props.onResend}>
          {words.statement}
        </a>
      )}
    </LastingNotice>
  );
}

/** Only the user knows whether a press is another try of the earlier write, or a write of its own. */
function SecondTime({
  earlier,
  answer,
}: {
  earlier: Write | undefined;
  answer: (sendsAnother: boolean) => void;
}) {
  const back = (): void => answer(false);
  return (
    <Dialog title={words.second.title} onClose={back}>
      <div class="form">
        <p tabIndex={-1} autofocus>
          {words.second.intro}
        </p>
        {earlier && <WriteNotice write={earlier} onResend={back} />}
        <p class="button-row">
          <button type="button" class="button primary" onClick={back}>
            {words.second.back}
          </button>
          <button type="button" class="button" onClick={() => answer(true)}>
            {words.second.confirm}
          </button>
        </p>
      </div>
    </Dialog>
  );
}
