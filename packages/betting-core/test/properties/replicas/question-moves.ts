// Questions that customers fund, and their positions.

import { unlessForgotten } from "./replica-set.ts";
import type { Moves, Scene } from "./scene.ts";

export const QUESTION_MOVES: Moves = {
  fundQuestion: [
    0.6,
    (scene) => ({
      actor: scene.customer(),
      question: "Will it?",
      outcomes: ["Yes", "No", "Later"].slice(scene.dice.below(2)),
      subsidy: scene.dice.pick([1, 300, 20_000]),
    }),
  ],
  sellAllPositions: [
    0.7,
    (scene) => {
      const { userId, gameId } = heldPosition(scene);
      return { actor: userId, gameId, price: scene.dice.pick([0, 0, 500]) };
    },
  ],
  sellPosition: [
    1.5,
    (scene) => {
      const { dice } = scene;
      const { userId, gameId, outcome } = heldPosition(scene);
      const part = dice.sometimes(50, { stake: dice.between(1, 1_000) });
      return { actor: userId, gameId, outcome, price: dice.pick([0, 0, 500]), ...part };
    },
  ],
};

function heldPosition(scene: Scene) {
  const { book, dice } = scene;
  const open = unlessForgotten(() => book.bets({ status: "open", limit: 30 }).items) ?? [];
  const held = dice.pick(
    open.filter(
      ({ gameId }) =>
        book.game(gameId)!.pricing.commissionBp === 0 && book.game(gameId)!.pricing.strategy === "lmsr",
    ),
  );
  return (
    held ?? {
      userId: scene.customer(),
      gameId: scene.game().id,
      outcome: "opt1",
    }
  );
}
