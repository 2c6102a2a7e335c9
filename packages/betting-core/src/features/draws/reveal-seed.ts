// Opens a commitment of a game's draw. The last one to be opened draws the result, and settles the game by it.
// Any user may send a seed, because its commitment proves it. Parties keep their seeds until then: a seed stored on a
// node would be known to the house, which runs the nodes.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type GameChanged, gameChanged } from "../../kernel/apply/answers.ts";
import { someGame } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, word } from "../../kernel/base/bytes/layout.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { fromHex, toHex } from "../../kernel/base/hash/hex.ts";
import { sha256 } from "../../kernel/base/hash/sha256.ts";
import { isRefusal } from "../../kernel/base/rejected.ts";
import { type GameId, outcomeKey, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { settle } from "../../kernel/settlement/settle-game.ts";
import { drawResult } from "./draw-result.ts";
import type { DrawRecord } from "./draws-table.ts";
import { weightsOf } from "./weights.ts";

/** Reveals a seed of a closed game's draw. Anyone who knows the seed may send it. The last seed settles the game. */
export interface RevealSeed extends Envelope {
  readonly type: "revealSeed";
  readonly gameId: GameId;
  /** 32 bytes in 64 lower-case hexadecimal digits. */
  readonly seed: string;
}

export const revealSeed: Declaration<RevealSeed, GameChanged> = {
  type: "revealSeed",
  since: 1,
  actor: "any",
  body: fieldsOf({ gameId: someGame, seed: word }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "unchanged",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    const { gameId, seed } = command;
    const type = "revealSeed";
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const draw = state.draws.get(gameId);
    const bytes = fromHex(seed);
    const commitment = bytes === undefined ? "" : toHex(sha256(bytes));
    if (draw === undefined || !draw.commitments.includes(commitment)) return { code: "unknown_seed" };
    if (draw.seeds.includes(seed)) return 0;
    if (game.status !== "closed") return { code: "wrong_status", gameStatus: game.status };
    if (state.at >= draw.revealBy) {
      return { code: "reveal_too_late", revealBy: trusted<UnixMillis>(draw.revealBy) };
    }

    const seeds = draw.commitments.map((each, at) => (each === commitment ? seed : (draw.seeds[at] ?? null)));
    state.draws.put({ ...draw, seeds });
    state.note(type, {
      actor: command.actor,
      gameId,
      before: { revealed: revealed(draw.seeds) },
      after: { revealed: revealed(seeds), commitments: seeds.length },
    });
    if (!seeds.includes(null)) {
      const winner = outcomeKey(resultOf(state, { ...draw, seeds }));
      const settled = settle(state, { type: "settleGame", actor: command.actor, gameId, winner });
      invariant(!isRefusal(settled), "a closed game takes its drawn result");
    }
    return 1;
  },

  answer: gameChanged,

  refusal: ({ draws }, { gameId }, code) =>
    code === "reveal_too_late" ? { code, revealBy: trusted(draws.get(gameId)?.revealBy ?? 0) } : undefined,
};

function resultOf(state: BookState, { game: gameId, seeds, closing }: DrawRecord): number {
  const game = state.games.get(gameId);
  const root = fromHex(closing?.root ?? "");
  invariant(game !== undefined && closing !== null && root !== undefined, "a closed game has its closing");
  const opened = seeds.map((seed) => fromHex(seed ?? "") ?? new Uint8Array(0));
  return drawResult({ gameId, size: closing.size, root, seeds: opened, weights: weightsOf(game.text) });
}

function revealed(seeds: DrawRecord["seeds"]): number {
  return seeds.filter((seed) => seed !== null).length;
}
