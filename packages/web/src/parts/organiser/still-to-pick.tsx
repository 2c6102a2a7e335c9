import type { Answer, RouteAnswer } from "@quorumbook/client";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { site } from "../../page/site.ts";
import { organiser } from "../../strings/organiser.ts";
import { reminder } from "../../strings/reminder.ts";
import { formatList } from "../../text/list.ts";
import { roundName } from "../club/club-parts.tsx";
import { isRoundFirst } from "../../page/has-rounds.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { copyText } from "../controls/copy-text.ts";
import { FailedRead } from "../controls/failed-read.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { startText } from "../desk/match-state.tsx";
import { Crest } from "../graphics/crest.tsx";
import { Icon } from "../graphics/icon.tsx";
import { isLocal } from "./invitation-link.tsx";
import type { Player } from "./read-members.ts";

type Missing = RouteAnswer<"GET /api/admin/missing-picks">;

const words = organiser.toPick;
const IDS_PER_REQUEST = 50;
const SHOWN_MAX = 12;
/** A chat takes about 2 000 characters. */
const NAMED_MAX = 50;

/** Who has matches left in the round that is open, and how many. @param round is preferred while it takes picks */
export function StillToPick(props: { round: string; players: readonly Player[]; changes: number }) {
  const { players } = props;
  const ids = players.map(({ id }) => id);
  const { value, problem } = useAnswer(
    () => readMissing(props.round, ids),
    [props.round, ids.join(), props.changes, useClubChanges()],
  );
  const [showsAll, setShowsAll] = useState(false);
  const [copies, setCopies] = useState(0);
  if (!value?.round || !value.nextStartsAt) return <FailedRead problem={problem} />;
  const { round, matches, items } = value;
  const late = players
    .map(({ id, shownName, username }) => ({
      id,
      name: shownName ?? username,
      missing: items.find(({ userId }) => userId === id)?.missing ?? 0,
    }))
    .filter(({ missing }) => missing > 0)
    .sort((one, other) => other.missing - one.missing || one.name.localeCompare(other.name));
  const kind = isRoundFirst.value ? "picks" : "bets";
  const [name, start] = [roundName(round), startText(value.nextStartsAt)];
  const names = late.map((member) =>
    member.missing < matches ? `${member.name} (${reminder.left(member.missing)})` : member.name,
  );
  const rest = names.length > NAMED_MAX ? ` +${names.length - NAMED_MAX}` : "";
  const text = [
    `${site.value.name}, ${name}: ${reminder.next(start)}`,
    `${reminder[kind]} ${formatList(names.slice(0, NAMED_MAX))}${rest}`,
    !isLocal(location) && `${location.origin}/${kind === "picks" ? `?round=${round.id}` : ""}`,
  ];
  return (
    <section class="panel still-to-pick" data-testid="still-to-pick">
      <div>
        <h2>{late.length === 0 ? words[kind].done : words[kind].title(late.length, players.length)}</h2>
        <p class="quiet">{words.next(name, start)}</p>
      </div>
      {late.length === 0 ? (
        <Icon name="check" />
      ) : (
        <>
          <button type="button" class="button small" onClick={() => setCopies(copies + 1)}>
            {words.copy}
          </button>
          <ul>
            {late.slice(0, showsAll ? undefined : SHOWN_MAX).map((member) => (
              <li key={member.id}>
                <Crest name={member.name} round />
                <span class="cut">{member.name}</span> <small>{words.left(member.missing)}</small>
              </li>
            ))}
            {!showsAll && late.length > SHOWN_MAX && (
              <li>
                <button type="button" class="link" onClick={() => setShowsAll(true)}>
                  {words.more(late.length - SHOWN_MAX)}
                </button>
              </li>
            )}
          </ul>
          {copies > 0 && <Reminder key={copies} text={text.filter(Boolean).join("\n")} />}
        </>
      )}
    </section>
  );
}

/** Copies its text as it appears. */
function Reminder({ text }: { text: string }) {
  const box = useRef<HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState("");
  useLayoutEffect(() => void copyText(box.current).then((isCopied) => isCopied && setCopied(text)), []);
  return (
    <div class="reminder">
      <span class="quiet" role="status">
        {copied === text ? words.copied : words.notCopied}
      </span>
      <textarea ref={box} aria-label={words.reminder} readOnly rows={4} value={text} />
    </div>
  );
}

async function readMissing(round: string, ids: readonly string[]): Promise<Answer<Missing | null>> {
  let all: Missing | null = null;
  for (let from = 0; from < ids.length; from += IDS_PER_REQUEST) {
    const members = ids.slice(from, from + IDS_PER_REQUEST).join();
    const answer = await commands.call("GET /api/admin/missing-picks", { query: { round, members } });
    if (!answer.ok) return answer;
    const earlier: Missing["items"] = all?.items ?? [];
    all = { ...answer.value, items: [...earlier, ...answer.value.items] };
  }
  return { ok: true, value: all, index: 0 };
}
