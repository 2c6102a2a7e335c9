import {
  type EventStream,
  type Game,
  type OutcomePrice,
  type PublicMessage,
  QuorumbookClient,
} from "@quorumbook/client";

/** What a game offers, as of its version. */
export interface Quote extends Pick<Game, "id" | "version"> {
  readonly outcomes: readonly OutcomePrice[];
}

/** The odds as bettors see them: from the public stream, and from the answers to bets. */
export class OddsBoard {
  readonly #games = new Map<number, Quote>();
  readonly #client: QuorumbookClient;
  #stream: EventStream | undefined;

  /** @param entry address of the entry point */
  constructor(entry: string) {
    this.#client = new QuorumbookClient({ url: entry });
  }

  /** The newest known odds of a game. */
  outcomes(gameId: number): readonly OutcomePrice[] {
    return this.#games.get(gameId)?.outcomes ?? [];
  }

  /** Stores odds unless newer ones are known. */
  learn(game: Quote): void {
    const known = this.#games.get(game.id);
    if (known === undefined || game.version > known.version) {
      this.#games.set(game.id, game);
    }
  }

  /** Subscribes to these games. */
  follow(gameIds: readonly number[]): void {
    if (this.#stream === undefined) {
      this.#stream = this.#client.follow({ onPublic: (message) => this.#take(message) }, gameIds);
    } else this.#stream.follow(gameIds);
  }

  close(): void {
    this.#stream?.stop();
  }

  #take(message: PublicMessage): void {
    if (message.type === "snapshot") for (const game of message.games) this.learn(game);
    if (message.type === "oddsChanged") this.learn({ ...message, id: message.gameId });
  }
}
