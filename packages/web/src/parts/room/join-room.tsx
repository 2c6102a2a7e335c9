import { newKey, type Problem } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { rules, session, wait } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { site } from "../../page/site.ts";
import { roomWords as words } from "../../strings/room.ts";
import { formatMoney } from "../../text/money.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Brand } from "../frame/brand.tsx";
import { Conditions } from "../sign-in/newcomer.tsx";
import { doorProblemText } from "../sign-in/problem-text.ts";
import { askToReturn, earlierGuest } from "./return-to-room.ts";

const RETRY_PAUSES_MS = [1_000, 2_000, 4_000, 8_000];

const isTemporary = (problem: Problem | null): boolean =>
  problem !== null && (problem.status === 0 || problem.status >= 500);

/** @param scanned the code from the QR code's address. Without a valid one, the form asks for it */
export function JoinRoom({ scanned, wasSignedOut }: { scanned: string | null; wasSignedOut: boolean }) {
  const [problem, setProblem] = useState<Problem | null>(null);
  const [needsCode, setNeedsCode] = useState(!scanned);
  const [isBusy, setBusy] = useState(false);
  const retryKey = useRef(newKey());
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector("input")?.focus(), [needsCode]);

  const [isRemoved, setRemoved] = useState(false);
  useEffect(() => askToReturn(() => setRemoved(true)), []);

  const join = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (isBusy || !form.current) return;
    const typed = new FormData(form.current);
    setBusy(true);
    const body = {
      retryKey: retryKey.current,
      invitation: needsCode ? formText(typed, "code") : scanned,
      shownName: formText(typed, "nickname"),
      earlier: earlierGuest(),
      accepted: typed.has("accepted"),
    };
    let refusal = await session.enterRoom("join", body);
    // A whole room joins at once, over one crowded Wi-Fi.
    for (const pauseMs of RETRY_PAUSES_MS) {
      if (!isTemporary(refusal)) break;
      await wait(pauseMs * (0.5 + Math.random()));
      refusal = await session.enterRoom("join", body);
    }
    if (!isTemporary(refusal)) retryKey.current = newKey();
    setBusy(false);
    setProblem(refusal);
    if (refusal?.code === "invitation_required") setNeedsCode(true);
  };
  return (
    <div class="room-phone">
      <header class="top">
        <div class="top-row">
          <Brand />
        </div>
      </header>
      <main>
        <form ref={form} class="card panel form room-join" onSubmit={(event) => void join(event)}>
          <h1>{words.joinTitle}</h1>
          {(wasSignedOut || isRemoved) && <p class="banner stopped">{words.signedOut}</p>}
          {rules.value && <p>{words.startWith(formatMoney(rules.value.welcome.amount))}</p>}
          {needsCode && (
            <label>
              <span>{words.code}</span>
              <input
                name="code"
                required
                maxLength={64}
                autocomplete="off"
                autocapitalize="characters"
                spellcheck={false}
              />
            </label>
          )}
          <label>
            <span>{words.nickname}</span>
            <input
              name="nickname"
              required
              maxLength={32}
              autocomplete="off"
              enterKeyHint="go"
              aria-describedby="seen-by-all"
            />
          </label>
          <p id="seen-by-all" class="quiet">
            {words.seenByAll}
          </p>
          <Conditions site={site.value} asksCode={false} />
          <p class="trouble" role="alert">
            {problemText(problem)}
          </p>
          <BusyButton type="submit" class="button primary wide" isBusy={isBusy}>
            {words.join}
          </BusyButton>
        </form>
        {!scanned && (
          <p class="quiet" lang="en">
            Are you the host? Open the link shown in the terminal, or <a href="/login">sign in</a>.
          </p>
        )}
      </main>
    </div>
  );
}

function problemText(problem: Problem | null) {
  if (problem?.code === "invitation_required") return words.badCode;
  if (problem?.code === "name_taken") return words.nicknameTaken;
  return JSON.stringify(problem?.facts["errors"] ?? []).includes('"/shownName"')
    ? words.badNickname
    : doorProblemText(problem);
}
