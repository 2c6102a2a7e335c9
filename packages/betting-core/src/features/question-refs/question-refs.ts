// The `ref` and the `competition` of games without a fixture. Rows are games.

import type { BookState } from "../../all-features/book-state.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { present } from "../../kernel/base/present.ts";
import type { FieldFault } from "../../kernel/base/rejected.ts";
import type { CreateGame } from "../../kernel/games/create-game.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

type QuestionRef = Pick<CreateGame, "ref" | "competition">;

/** The accounts' results on questions, in one group for each competition. */
export const COMPETITION_SUMS: TableDeclaration = { tag: 249, section: 249, digestPart: "bets" };

export class QuestionRefsTable extends RecordTable<QuestionRef> {
  readonly #byRef = new Map<string, number>();
  readonly #firstOf = new Map<string, number>();

  constructor(hasher: Hasher) {
    super(hasher, { tag: 248, section: 248, digestPart: "games" });
  }

  /** @returns the game that has this ref */
  find(ref: string): number | undefined {
    return this.#byRef.get(ref);
  }

  /** The id of a competition's first question names its group of sums. */
  groupOf(competition: string | undefined): number | undefined {
    return competition === undefined ? undefined : this.#firstOf.get(competition);
  }

  override restore(game: number, row: QuestionRef): void {
    super.restore(game, row);
    const { ref, competition } = row;
    if (ref !== undefined) this.#byRef.set(ref, game);
    if (competition !== undefined)
      this.#firstOf.set(competition, Math.min(game, this.groupOf(competition) ?? game));
  }
}

export function refuseUsedRef({ questionRefs }: BookState, { ref }: CreateGame): FieldFault | undefined {
  const game = ref === undefined ? undefined : questionRefs.find(ref);
  return game === undefined ? undefined : { path: "ref", message: `belongs to game ${game}` };
}

export function keepRef({ questionRefs }: BookState, gameId: number, { ref, competition }: CreateGame): void {
  if ((ref ?? competition) !== undefined)
    questionRefs.put(gameId, { ...present("ref", ref), ...present("competition", competition) });
}

/** A market of a fixture belongs to the fixture's competition. */
export function competitionOf({ fixtures, questionRefs }: BookState, game: GameRecord): string | undefined {
  return (fixtures.of(game) ?? questionRefs.get(game.text.id))?.competition;
}
