// The results that the organiser has typed, until the book has them.
import type { Facts, Fixture, Problem } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { fixtures, notices, serverClock, tabStorage } from "../../page/client.ts";
import { factsOf, saysSame, type TypedResult } from "../../club/typed-result.ts";
import { organiser } from "../../strings/organiser.ts";
import { isPointsOnly, isRoundFirst } from "../../page/has-rounds.ts";
import { hasResult } from "../desk/match-state.tsx";
import { announceFiled, isFiled } from "../staff/requests.ts";
import { recordStart } from "../live-desk/real-start.tsx";
import { settle } from "./settle.ts";

const words = organiser.results;

export interface Draft {
  readonly match: Fixture;
  readonly typed: TypedResult;
  /** A proposal, which is recorded exactly as it was shown. */
  readonly facts?: Facts;
  /** Why the last Save left the row unsaved. */
  readonly trouble?: Problem | string;
}

/** What this tab keeps of a draft across a reload. */
interface KeptDraft {
  readonly id: number;
  readonly typed: TypedResult;
  /** It comes back only while the match is as it was, so that it cannot undo a result that has arrived since. */
  readonly basis: string;
}

const kept = tabStorage.list<KeptDraft>("quorumbook.typedResults");

function basisOf({ name, startsAt, facts }: Fixture): string {
  return JSON.stringify([name, startsAt, facts]);
}

type Outcome = "saved" | "filed" | Pick<Draft, "trouble">;

export function current(match: Fixture): Fixture {
  return fixtures.find(match.id) ?? match;
}

/** A postponed match first gets its real start. Under the old one, a joker that has left it since would come back. */
export function needsStart({ state }: Fixture): boolean {
  return state === "postponed" && isRoundFirst.value;
}

export function useResults(onSaved: (matches: readonly Fixture[]) => void) {
  const [all, setAll] = useState<ReadonlyMap<number, Draft>>(new Map());
  const [isBusy, setBusy] = useState(false);
  const put = (id: number, draft: Draft | undefined): void =>
    setAll((before) => {
      const next = new Map(before);
      if (draft) next.set(id, draft);
      else next.delete(id);
      return next;
    });
  const isRecorded = ({ match, typed }: Draft): boolean => saysSame(match, typed, current(match).facts);
  // A draft that has come true must not come back as a correction when the result changes later.
  useEffect(() => {
    for (const [id, draft] of all) if (isRecorded(draft)) put(id, undefined);
  });
  const drafts = new Map([...all].filter(([, draft]) => !isRecorded(draft)));
  // A kept draft waits until the page has read its match.
  const [unread, setUnread] = useState(() => kept.load());
  useEffect(() => {
    const read = unread.filter(({ id, typed, basis }) => {
      const match = fixtures.find(id);
      if (match && basisOf(match) === basis) put(id, { match, typed });
      return match !== undefined;
    });
    if (read.length > 0) setUnread(unread.filter((draft) => !read.includes(draft)));
  });
  useEffect(() => {
    const typedNow = [...all.values()].filter(({ facts }) => facts === undefined);
    kept.save([
      ...unread,
      ...typedNow.map(({ match, typed }) => ({ id: match.id, typed, basis: basisOf(match) })),
    ]);
  }, [all, unread]);

  const save = async (chosen: readonly Draft[]): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    // Only a row that said so at the press is a correction, whatever arrives while the others are saved.
    const rows = chosen.map(({ trouble: _earlier, ...draft }) => ({ ...draft, match: current(draft.match) }));
    const done = { saved: [] as Fixture[], filed: [] as Fixture[] };
    // In turn, because each result changes what the next one does to an accumulator.
    for (const row of rows) {
      const outcome = await saveRow(row);
      if (typeof outcome === "string") done[outcome].push(row.match);
      put(row.match.id, typeof outcome === "string" ? undefined : { ...row, ...outcome });
    }
    if (done.filed.length > 0) await announceFiled();
    if (done.saved.length > 0) notices.show("good", words.saved(done.saved.length, isPointsOnly.value));
    setBusy(false);
    onSaved(done.saved);
  };
  return { drafts, isBusy, put, save };
}

async function saveRow({ match, typed, facts }: Draft): Promise<Outcome> {
  const result = facts ?? factsOf(match, typed, !isPointsOnly.value);
  if (typeof result === "string") return { trouble: words.incomplete[result] };
  if (needsStart(match)) {
    const start = Date.parse(typed.startsAt);
    if (!(start <= serverClock.now.peek())) return { trouble: words.incomplete.startsAt };
    const started = await recordStart(match.id, { startsAt: new Date(start).toISOString() });
    if (!started.ok) return { trouble: isFiled(started.problem) ? words.startFiled : started.problem };
  }
  const reason = hasResult(match) ? organiser.matches.corrected : undefined;
  const answer = await settle(match.id, result, reason);
  if (typeof answer === "string") return { trouble: answer };
  if (answer.ok) {
    fixtures.put(answer.value.fixture, answer.index);
    return "saved";
  }
  const { problem } = answer;
  return isFiled(problem) ? "filed" : { trouble: words.refusals.get(problem.code) ?? problem };
}
