// Keeps one question current.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { Game, PersonalMessage, PublicMessage, ShownMessage } from "@quorumbook/client";
import { after, connections, guest, history, listeners, stream } from "./connection.ts";

const READ_AGAIN_MS = 3_000;

export interface Question {
  /** Null if there is none yet, and undefined until the book has answered. */
  readonly game: ReadonlySignal<Game | null | undefined>;
  readonly stop: () => void;
}

const followed = new Set<Question["game"]>();

/** An id names a question best, then a ref. A competition alone stands for its newest question. */
export function followQuestion({ question, ref, competition }: DOMStringMap): Question {
  const game = signal<Game | null | undefined>(undefined);
  let cancelRetry = (): void => undefined;
  let reads = 0;

  async function find(): Promise<Game | null | undefined> {
    if (question !== undefined) {
      const answer = await guest.call("GET /api/games/:id", { params: { id: Number(question) }, query: {} });
      return answer.ok ? answer.value : noneIf(answer.problem.status);
    }
    const named = ref === undefined ? { competition: competition ?? "" } : { ref };
    const answer = await guest.call("GET /api/games", { query: { ...named, standalone: "true", limit: 1 } });
    return answer.ok ? (answer.value.items[0] ?? null) : noneIf(answer.problem.status);
  }

  async function read(): Promise<void> {
    cancelRetry();
    const turn = ++reads;
    const found = await find();
    if (turn !== reads) return;
    if (found === undefined) cancelRetry = after(READ_AGAIN_MS, () => void read());
    else take(found);
  }

  /** A response can be older than a message that has overtaken it. */
  function take(next: Game | null): void {
    const known = game.peek();
    if (next !== null && known?.id === next.id && known.version > next.version) return;
    game.value = next;
    if (known?.id !== next?.id) showFollowed();
  }

  function hear(message: PublicMessage | ShownMessage | PersonalMessage): void {
    const known = game.peek();
    if (message.type === "gameCreated" && (!known || (question ?? ref) === undefined)) void read();
    if (!known) return;
    if (message.type === "games") {
      for (const each of message.games) if (each.id === known.id) take(each);
    } else if (message.type === "prices") {
      const [, version, ...odds] = message.games.find(([id]) => id === known.id) ?? [];
      const outcomes = known.outcomes.map((outcome, at) => ({ ...outcome, odds: odds[at] ?? null }));
      if (version !== undefined) take({ ...known, version, outcomes });
    } else if (message.type === "oddsChanged" && message.gameId === known.id) {
      const { version, totalStaked } = message;
      const outcomes = known.outcomes.map((outcome, at) => ({ ...outcome, ...message.outcomes[at] }));
      take({ ...known, version, totalStaked, outcomes });
    } else if (message.type === "snapshot" || ("gameId" in message && message.gameId === known.id))
      void read();
  }

  followed.add(game);
  listeners.add(hear);
  const stops = [
    connections.subscribe(() => void read()),
    // A restored book may be behind what was shown.
    history.onChanged(() => void (game.value = undefined)),
  ];
  const stop = (): void => {
    for (const each of [...stops, cancelRetry]) each();
    reads += 1;
    listeners.delete(hear);
    followed.delete(game);
    showFollowed();
  };
  return { game, stop };
}

function noneIf(status: number): null | undefined {
  return status === 400 || status === 404 ? null : undefined;
}

/** The odds of a pool follow from its stakes, which only the full messages have. */
function showFollowed(): void {
  const games = [...followed].flatMap((game) => game.peek() ?? []);
  stream.show({
    games: games.map(({ id }) => id),
    inFull: games.flatMap(({ id, pool }) => (pool ? id : [])),
  });
}
