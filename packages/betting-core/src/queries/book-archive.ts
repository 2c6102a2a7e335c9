// The archive of one book: a thin shell around its state.

import { isPosted } from "../base/codes.ts";
import { type GameId, SYSTEM, trusted, type UnixMillis } from "../base/units.ts";
import type { Command } from "../commands.ts";
import { answerFromArchive } from "../dispatch/answer-from-archive.ts";
import { archivedGamesOf } from "../dispatch/needs-archive.ts";
import { transactionView } from "../features/accounts/account-queries.ts";
import { DAY_MS, WINDOW_MS } from "../features/accounts/limit-windows.ts";
import { planSegment, SEGMENT_ROWS_MAX } from "../features/archive/plan-segment.ts";
import { recallCommands, type RecallGame } from "../features/archive/recall-game.ts";
import { segmentBlocks } from "../features/archive/segment-blocks.ts";
import type { Applied } from "../outcomes.ts";
import type { Archive, ArchivePolicy, Segment, SegmentDraft, Subject } from "../state/archive/archive.ts";
import type { BookState } from "../state/book-state.ts";

export class BookArchive implements Archive {
  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  get segments(): readonly Segment[] {
    return this.#state.archive.segments;
  }

  get forgotten(): number {
    return this.#state.archive.forgotten;
  }

  next({ ageMs = WINDOW_MS.month, rows = SEGMENT_ROWS_MAX }: ArchivePolicy = {}): SegmentDraft | undefined {
    const state = this.#state;
    // The time is rounded to whole days, so that replicas that look at different moments make the same plan.
    const step = Math.max(1, Math.min(DAY_MS, ageMs));
    const before = trusted<UnixMillis>(Math.floor((state.at - ageMs) / step) * step);
    const plan = state.version === 1 || before <= 0 ? undefined : planSegment(state, before, rows);
    if (plan === undefined) return undefined;
    return {
      number: plan.extent.number,
      plan: plan.name,
      blocks: () => segmentBlocks(state, plan),
      stored: (report) => ({ type: "storeSegment", actor: SYSTEM, before, rows, plan: plan.name, ...report }),
    };
  }

  answer(command: Command): Applied | undefined {
    const steps = this.answerInSteps(command);
    for (;;) {
      const { done, value } = steps.next();
      if (done === true) return value;
    }
  }

  answerInSteps(command: Command): Generator<undefined, Applied | undefined> {
    return answerFromArchive(this.#state, command);
  }

  betsAtRest(subject: Subject): number {
    const counts = archivedGamesOf(this.#state, subject).flatMap(
      (id) => this.#state.games.get(id)?.betCounts ?? [],
    );
    return counts.reduce((sum, count) => sum + count, 0);
  }

  gamesAtRest(subject: Subject): GameId[] {
    return archivedGamesOf(this.#state, subject).map((id) => trusted<GameId>(id));
  }

  recall(id: GameId): Generator<RecallGame | undefined, void, undefined> {
    return recallCommands(this.#state, id);
  }

  *transactions(): ReturnType<Archive["transactions"]> {
    const { accounts, archive, files } = this.#state;
    const end = archive.floor.ledger;
    for (let row = archive.segment(archive.forgotten).ledger + 1; row <= end; row++) {
      const posting = files.posting(row);
      if (posting.account === 0 || !isPosted(posting)) continue;
      yield Object.assign(transactionView(row, posting), { userId: accounts.nameOf(posting.account) });
    }
  }
}
