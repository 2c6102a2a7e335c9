// What a club shows of its members: who has a rank, and which results they propose.

import { deepEqual, ok } from "node:assert/strict";
import type { UserId } from "../../../src/index.ts";
import type { Stage, Watcher } from "./stage.ts";

/** A disabled member is in no table from that season on, whatever is settled or corrected later. */
export function disabledHaveNoRank(stage: Stage): Watcher {
  const firstSeasons = new Map<UserId, number>();
  return {
    afterEntry({ command, applied }) {
      const { club } = stage.book;
      const seasons = club.seasons().length;
      if (command.type === "setMemberDisabled" && applied.outcome.status === "accepted") {
        if (!command.disabled) firstSeasons.delete(command.userId);
        else if (!firstSeasons.has(command.userId)) firstSeasons.set(command.userId, seasons);
      }
      deepEqual(new Set(club.disabledMembers()), new Set(firstSeasons.keys()), "the disabled members");
      for (const [member, first] of firstSeasons) {
        for (let season = first; season <= seasons; season++) {
          const rows = [...club.table(season), ...club.points.table(season)];
          ok(!rows.some(({ userId }) => userId === member), `${member} has a rank in season ${season}`);
        }
      }
    },
  };
}

/** An overdue match shows the last proposal of each member. A match with a result is not overdue. */
export function lastProposalsAreShown(stage: Stage): Watcher {
  const scores = new Map<number, Map<string, string>>();
  return {
    afterEntry({ command, entry, applied }) {
      if (command.type === "proposeResult" && applied.outcome.status === "accepted") {
        const { fixtureId, actor, facts } = command;
        if (scores.get(fixtureId)?.has(actor) === true) stage.met.add("a member's second proposal");
        scores.set(fixtureId, new Map(scores.get(fixtureId)).set(actor, String(facts.score)));
      }
      if (scores.size === 0) return;
      for (const { fixtureId, proposals } of stage.book.club.overdue(entry.at)) {
        ok(stage.book.fixture(fixtureId)?.facts?.state !== "final", `fixture ${fixtureId} is still overdue`);
        const shown = proposals.flatMap(({ facts, userIds }) =>
          userIds.map((member) => `${member},${String(facts.score)}`),
        );
        const proposed = Array.from(scores.get(fixtureId) ?? [], String);
        deepEqual(shown.toSorted(), proposed.toSorted(), `the proposals for fixture ${fixtureId}`);
      }
    },
  };
}
