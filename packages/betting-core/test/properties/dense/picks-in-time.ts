// A member's pick is the last one of its season, or that it has kept, from before the match's true start, whatever
// starts came between. No match takes a pick after it was seen to run, unless all members are told.

import { equal, ok } from "node:assert/strict";
import { CUSTOMERS, FIXTURES, type Stage, type Watcher } from "./stage.ts";

export function picksInTime(stage: Stage): Watcher {
  const picks: { key: string; at: number; winner: number | undefined }[] = [];
  const begun = new Set<string>();
  let seasonBefore = 0;
  return {
    afterEntry({ command, entry, applied }) {
      const { points } = stage.book.club;
      const season = stage.book.club.seasons().length;
      for (const id of FIXTURES) {
        if (points.openedIn(id)?.season !== season) continue;
        // A match that is open as soon as a season starts has brought its picks along.
        if (command.type === "startSeason" && season > seasonBefore) {
          ok(stage.version >= 9 && command.clearPicks !== true, `fixture ${id} has kept its picks`);
          for (const pick of picks.filter(({ key }) => key.startsWith(`${season - 1} ${id} `)))
            picks.push({ ...pick, key: pick.key.replace(/^\d+/, `${season}`) });
        }
        const state = points.viewOf(CUSTOMERS[0]!, season, id, entry.at)?.state;
        if (state === "running" || state === "over") begun.add(`${season} ${id}`);
        if (state !== "open" || !begun.has(`${season} ${id}`)) continue;
        ok(points.reopeningOf(season, id), `fixture ${id} was reopened without a mark`);
        stage.met.add("a reopened match");
      }
      seasonBefore = season;
      if (command.type !== "setPick" || applied.outcome.status !== "accepted") return;
      const key = `${season} ${command.fixtureId} ${command.actor}`;
      picks.push({ key, at: entry.at, winner: command.winner });
    },
    atEnd() {
      const { book, now } = stage;
      const { points } = book.club;
      for (const member of CUSTOMERS) {
        const jokers: number[] = [];
        for (const id of FIXTURES) {
          const season = points.openedIn(id)?.season;
          const view = season === undefined ? undefined : points.viewOf(member, season, id, now);
          if (view?.state !== "over") continue;
          const { startsAt } = book.fixture(id)!;
          const last = picks.findLast(({ key, at }) => key === `${season} ${id} ${member}` && at < startsAt);
          equal(view.pick?.winner, last?.winner, `the pick of ${member} on fixture ${id}`);
          if (view.isLate) stage.met.add("a late pick");
          if (view.joker) jokers.push(season!);
        }
        ok(new Set(jokers).size === jokers.length, `${member} has two jokers in one round`);
      }
    },
  };
}

/** Opens all fixtures as one round, and picks each. */
export function pickRound(stage: Stage): void {
  const { book, dice, now } = stage;
  const { points } = book.club;
  if (points.gameOf() === undefined) return;
  const isNew = stage.version >= 6;
  stage.send("openRound", {
    round: 1,
    ...(isNew && now % 3 === 0 && { ahead: true }),
    offers: points.unopened(now).map((id) => points.offerOf(id)!),
  });
  const actor = stage.customer();
  for (const fixtureId of FIXTURES) stage.send("setPick", { actor, fixtureId, winner: dice.between(0, 2) });
  stage.send("setJoker", { actor, fixtureId: stage.fixtureId(), joker: true });
  if (isNew)
    stage.send("adjustPoints", {
      members: [{ userId: actor, tenths: 15 }],
      round: 1,
      reason: "Sent by message",
    });
}
