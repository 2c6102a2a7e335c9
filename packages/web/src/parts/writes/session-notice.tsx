// How the last session has ended. Anybody at the device can read it, so it says nothing about what a request was.
import { useState } from "preact/hooks";
import { http, notices, refreshes, session, writes } from "../../page/client.ts";
import { isRoom } from "../../page/site.ts";
import { strings } from "../../strings/strings.ts";
import { writeWords } from "../../strings/writes.ts";
import type { Write } from "../../writes/write.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { adviceOn } from "./describe-write.ts";
import { LastingNotice } from "./lasting-notice.tsx";

const words = writeWords.session;

export function SessionNotice() {
  const [attempt, setAttempt] = useState<"busy" | "failed">();
  const state = session.state.value;
  if (!session.departure.value || state.type === "unknown") return null;
  const { userId, how } = session.departure.value;
  if (state.type === "user" && state.user.id !== userId) return null;
  const left = state.type === "guest" ? writes.log.all.value.filter((write) => write.userId === userId) : [];
  // A restore may have lost a write that was done.
  const isRestored = (write: Write): boolean => refreshes.value > 0 && write.bookId !== http.history.bookId;
  const states = left
    .filter(({ wasInterrupted }) => wasInterrupted)
    .map((write) => (write.state === "done" && isRestored(write) ? "unknown" : write.state));
  const outcomes = (["unknown", "refused", "done"] as const).filter((each) => states.includes(each));
  const hasFailed = how === "here" || how === "everywhere";
  const password = left.find(({ path, state }) => state === "unknown" && path.endsWith("/password"));
  // A room's own form says that its guest is signed out.
  const sentences = [
    (hasFailed || (how === "ended" && !isRoom.value)) && words[how],
    password ? adviceOn(password.path) : outcomes[0] && words[outcomes[0]],
    hasFailed && attempt === "failed" && words.failedAgain,
  ].filter(Boolean);
  const repeat = async (): Promise<void> => {
    setAttempt("busy");
    const isDone = await session.repeatLogout();
    setAttempt(isDone ? undefined : "failed");
    if (isDone) notices.show("good", words.signedOut);
  };
  if (sentences.length === 0) return null;
  return (
    <LastingNotice tone={hasFailed ? "bad" : "open"} state={how} onClose={() => session.depart()}>
      {sentences.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {hasFailed && (
        <BusyButton
          type="button"
          class="button small"
          isBusy={attempt === "busy"}
          onClick={() => void repeat()}
        >
          {strings.tryAgain}
        </BusyButton>
      )}
    </LastingNotice>
  );
}
