// Says how a game will be decided. Bettors rely on those words, so after the first bet they can only be added to.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, gameId, optional, text } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { type GameId, trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { DescriptionPart } from "./descriptions-table.ts";
import { type BasedOn, basedOn } from "../edits/based-on.ts";

/** The most characters of a description's first text, and of all its additions together. */
export const DESCRIPTION_MAX = 2_000;
export const ADDITIONS_MAX = 10;

/** Replaces a game's description. An empty text removes it. */
export interface DescribeGame extends Envelope, BasedOn {
  readonly type: "describeGame";
  readonly gameId: GameId;
  readonly text: string;
  /** Adds the text instead. Once the game has had a bet, only this is allowed. */
  readonly add?: boolean;
}

export const describeGame: Declaration<DescribeGame, Changed> = {
  type: "describeGame",
  since: SINCE.descriptions,
  actor: "any",
  body: fieldsOf({ gameId, text: text(DESCRIPTION_MAX), add: optional(flag), basedOn }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "refused",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, { type, actor, gameId, text, add = false }) {
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    if (game.result !== null) return { code: "wrong_status", gameStatus: game.status };
    if (game.trading?.fixture)
      return invalid("gameId", "is a market of a fixture, which the betting rules decide");
    const parts = state.descriptions.get(gameId) ?? [];
    const isSame = add ? text === "" || text === parts.at(-1)?.text : text === wholeText(parts);
    if (isSame) return 0;

    let next: DescriptionPart[];
    if (!hasHadBets(state, game)) {
      const whole = add ? wholeText([...parts, { text }]) : text;
      if (whole.length > DESCRIPTION_MAX)
        return invalid("text", `would make the description longer than ${DESCRIPTION_MAX} characters`);
      next = whole === "" ? [] : [{ text: whole }];
    } else {
      if (!add)
        return invalid("add", "must be true: the game has bets, so its description can only be added to");
      next = [...parts, { text, addedAt: trusted(state.at) }];
      const additions = next.filter(({ addedAt }) => addedAt !== undefined);
      const length = additions.reduce((sum, part) => sum + part.text.length, 0);
      if (additions.length > ADDITIONS_MAX || length > DESCRIPTION_MAX)
        return invalid(
          "text",
          `would exceed ${ADDITIONS_MAX} additions, or their ${DESCRIPTION_MAX} characters`,
        );
    }
    if (next.length === 0) state.descriptions.remove(gameId);
    else state.descriptions.put(gameId, next);
    state.note(type, { actor, gameId, after: add ? { added: text } : { description: text } });
    return 1;
  },

  answer: changedOrNot,
};

/** Void bets count too, and so do bets that wait: their owners have read the description. */
export function hasHadBets({ waiting }: BookState, { lastBet, text }: GameRecord): boolean {
  return lastBet !== 0 || waiting.games().includes(text.id);
}

function wholeText(parts: readonly DescriptionPart[]): string {
  return parts.map((part) => part.text).join("\n\n");
}
