// Ends a freeze, once a release has mended the bug. The work that was passed by comes due again.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { nameOf } from "../../kernel/apply/freezes-table.ts";
import { fieldsOf, number, reason } from "../../kernel/base/bytes/layout.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { STOP } from "../../kernel/games/game-record.ts";
import { stopGame } from "../../kernel/games/stops.ts";
import { leaveTrace } from "../../kernel/keys/parts.ts";
import { selectOwnKey } from "../../kernel/keys/repeats.ts";
import { isWaitingFrozen } from "../in-play/frozen-requests.ts";
import { gamesOfWaiting } from "../in-play/waiting-table.ts";
import { recordOf } from "../multiples/multiple-row.ts";
import { followsResults, visitMultiple } from "../multiples/visit-multiples.ts";
import { gamesOf } from "../freezes/frozen-money.ts";
import { carryOutProtection } from "./protections.ts";
import { stopMarket } from "../stopping/market-stops.ts";

const UNCHECKED = "Prices are being checked";

/** Releases what one entry has frozen. The entry itself stays refused. */
export interface ReleaseFreeze extends Envelope {
  readonly type: "releaseFreeze";
  /** The log index of that entry. */
  readonly index: number;
  readonly reason: string;
}

export const releaseFreeze: Declaration<ReleaseFreeze, Changed> = {
  type: "releaseFreeze",
  since: SINCE.settingAside,
  actor: "any",
  body: fieldsOf({ index: number, reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ index }, { freezes }) =>
    freezes.all.flatMap((each) => (each.index === index ? [each.subject] : [])),

  decide(state, command) {
    const { type, actor, index, reason } = command;
    const { freezes, waiting } = state;
    const names = new Set(freezes.all.flatMap((each) => (each.index === index ? nameOf(each.subject) : [])));
    if (names.size === 0) return 0;
    // A release that failed has frozen the same subject once more. It ends with the freeze that it was meant to end.
    const released = freezes.all.filter(
      (each) => each.index === index || (each.command === type && names.has(nameOf(each.subject))),
    );
    const heldBack = [...waiting.all()].filter((record) => isWaitingFrozen(state, record));
    freezes.replace(freezes.all.filter((each) => !released.includes(each)));
    for (const deadlines of state.passedBy) deadlines.takeUpAgain();
    state.passedBy.clear();
    // A request in play must not be accepted long after its moment.
    for (const record of heldBack) waiting.markVoided(record, gamesOfWaiting(record)[0]!);
    for (const { subject, protection, at, actor: sender, key } of released) {
      const isDone = protection !== undefined && carryOutProtection(state, protection);
      // Its key has no record, so its sender could be told that it never happened.
      if (isDone && key !== undefined && state.version >= SINCE.givingUp) {
        leaveTrace(state, { type, actor: sender, partOf: key }, 0);
        selectOwnKey(state, command);
      }
      // The markets have missed new prices and scores, so a trader must open them.
      for (const game of gamesOf(state, subject)) {
        if (state.version >= SINCE.stops) stopMarket(state, game, "freeze", actor, UNCHECKED);
        else stopGame(state, game, "suspended", STOP.hand, UNCHECKED);
      }
      if (subject.kind === "multiple" && !freezes.has(subject)) catchUpMultiple(state, subject.id, at);
    }
    state.note(type, { actor, reason, before: { index, frozen: [...names].join(", ") } });
    return 1;
  },

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};

/** The multiple gets the results that it has missed, even if it would have become final in the meantime. */
function catchUpMultiple(state: BookState, id: number, frozenAt: number): void {
  const row = state.multiples.inMemory(id);
  if (row === undefined || !followsResults(row, frozenAt)) return;
  state.multiplesFund.add({ paid: visitMultiple(state, id, recordOf(row)) });
  state.emitBook();
}
