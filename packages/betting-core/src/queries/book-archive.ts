// The archive of one book: a thin shell around its state.

import type { BookState } from "../all-features/book-state.ts";
import { answerFromArchive } from "../features/archive/answer-from-archive.ts";
import type { Archive, ArchivePolicy, SegmentDraft } from "../features/archive/archive.ts";
import { defaultAgeOf } from "../features/archive/early-archive.ts";
import { archivedGamesOf } from "../features/archive/needs-archive.ts";
import { planSegment, SEGMENT_ROWS_MAX } from "../features/archive/plan-segment.ts";
import { recallCommands } from "../features/archive/recall-game.ts";
import { segmentBlocks } from "../features/archive/segment-blocks.ts";
import { DAY_MS } from "../features/limits/limit-windows.ts";
import { isPosted } from "../kernel/base/codes.ts";
import { type GameId, SYSTEM, trusted, type UnixMillis } from "../kernel/base/units.ts";
import { SINCE } from "../kernel/base/versions.ts";
import { transactionView } from "../features/lists/transactions-page.ts";

export function archiveOf(state: BookState): Archive {
  const { accounts, archive, files, games } = state;
  return {
    get segments() {
      return archive.segments;
    },
    get forgotten() {
      return archive.forgotten;
    },
    next: (policy = {}) => nextSegment(state, policy),
    answer(command) {
      const steps = answerFromArchive(state, command);
      for (;;) {
        const { done, value } = steps.next();
        if (done === true) return value;
      }
    },
    answerInSteps: (command) => answerFromArchive(state, command),
    betsAtRest(subject) {
      const counts = archivedGamesOf(state, subject).flatMap((id) => games.get(id)?.betCounts ?? []);
      return counts.reduce((sum, count) => sum + count, 0);
    },
    gamesAtRest: (subject) => archivedGamesOf(state, subject).map((id) => trusted<GameId>(id)),
    recall: (id) => recallCommands(state, id),
    *transactions() {
      const end = archive.floor.ledger;
      for (let row = archive.segment(archive.forgotten).ledger + 1; row <= end; row++) {
        const posting = files.posting(row);
        if (posting.account === 0 || !isPosted(posting)) continue;
        yield Object.assign(transactionView(state, row, posting), {
          userId: accounts.nameOf(posting.account),
        });
      }
    },
  };
}

function nextSegment(state: BookState, policy: ArchivePolicy): SegmentDraft | undefined {
  const { rows = SEGMENT_ROWS_MAX, ageMs = defaultAgeOf(state, rows) } = policy;
  // The time is rounded to whole days, so that replicas that look at different moments make the same plan.
  const step = Math.max(1, Math.min(DAY_MS, ageMs));
  const before = trusted<UnixMillis>(Math.floor((state.at - ageMs) / step) * step);
  const plan = state.version < SINCE.archive || before <= 0 ? undefined : planSegment(state, before, rows);
  if (plan === undefined) return undefined;
  return {
    number: plan.extent.number,
    plan: plan.name,
    blocks: () => segmentBlocks(state, plan),
    stored: (report) => ({ type: "storeSegment", actor: SYSTEM, before, rows, plan: plan.name, ...report }),
  };
}
