// The idempotency keys of games without a fixture. Rows are games.

import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { RequestHash } from "../../kernel/keys/hash-request.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";

type QuestionKey = readonly [low: number, high: number, fingerprint: number, index: number];

export class QuestionKeysTable extends RecordTable<QuestionKey> {
  readonly #games = new Map<string, number>();

  constructor(hasher: Hasher) {
    super(hasher, { tag: 219, section: 219, digestPart: "requests", isPacked: true });
  }

  /** @returns the game that this key has opened */
  find({ low, high }: RequestHash): number | undefined {
    return this.#games.get([low, high].join());
  }

  override restore(game: number, key: QuestionKey): void {
    super.restore(game, key);
    this.#games.set([key[0], key[1]].join(), game);
  }
}
