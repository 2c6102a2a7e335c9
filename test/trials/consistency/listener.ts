import type { Random } from "../crowd/random.ts";
import type { Session } from "../crowd/session.ts";
import type { Quote, Segment } from "./history.ts";
import { lastIndexOf, type Received, segmentsOf, unmarked } from "./segments.ts";

const LIFE_MS_MAX = 4_000;
/** How far back a connection resumes at most, in log indexes. */
const BACK_MAX = 4_000;
const SIGN_OFF_MS = 2_000;

/** Connects to one node after another, resumes at a random index, and records the messages. */
export class Listener {
  readonly segments: Segment[] = [];
  readonly quotes: Quote[] = [];
  readonly #sockets: ReadonlyMap<string, string>;
  readonly #sessions: readonly Session[];
  readonly #random: Random;
  /** The newest log index that any client has seen. */
  readonly #newest: () => number;

  /** @param sockets addresses by node */
  constructor(
    sockets: ReadonlyMap<string, string>,
    sessions: readonly Session[],
    random: Random,
    newest: () => number,
  ) {
    this.#sockets = sockets;
    this.#sessions = sessions;
    this.#random = random;
    this.#newest = newest;
  }

  async run(until: () => boolean): Promise<void> {
    while (!until()) {
      const [node, url] = this.#random.pick([...this.#sockets]);
      const from = Math.max(0, this.#newest() - this.#random.int(0, BACK_MAX));
      const session = this.#random.chance(60) ? this.#random.pick(this.#sessions) : undefined;
      await this.listen(node, url, session, from, this.#random.int(100, LIFE_MS_MAX));
    }
  }

  /** @param session for a personal stream; without it, the public stream */
  async listen(
    node: string,
    url: string,
    session: Session | undefined,
    from: number,
    lifeMs: number,
  ): Promise<void> {
    const token = await session?.client.session.token();
    const received: Received[] = [];
    const socket = new WebSocket(url);
    const closed = new Promise<void>((resolve) => socket.addEventListener("close", () => resolve()));
    const signedOff = new Promise<void>((resolve) => {
      socket.addEventListener("message", ({ data }) => {
        const message = JSON.parse(String(data)) as Received;
        received.push(message);
        if (message.type === "pong") resolve();
      });
    });
    socket.addEventListener("open", () => {
      const ask = session ? { type: "authenticate", token, from } : { type: "subscribe", games: "all", from };
      socket.send(JSON.stringify(ask));
    });
    await Promise.race([closed, pause(lifeMs)]);
    if (socket.readyState === WebSocket.OPEN) {
      socket.send('{"type":"ping"}');
      await Promise.race([closed, signedOff, pause(SIGN_OFF_MS)]);
    }
    socket.close();
    this.#take(node, session?.username ?? "public", from, received);
  }

  #take(node: string, stream: string, from: number, received: readonly Received[]): void {
    const begun = received.find(({ type }) => type === "subscribed" || type === "authenticated");
    if (begun === undefined) return;
    // A pong proves that the replay and all earlier messages have arrived, but says nothing about later ones.
    const beforePong = received.slice(0, received.findIndex(({ type }) => type === "pong") + 1);
    const proven = beforePong.length === 0 ? 0 : Math.max(begun.index ?? 0, lastIndexOf(beforePong));
    this.segments.push(...segmentsOf({ node, stream, from, through: proven }, received));
    for (const message of received) {
      const { type, gameId, version } = message;
      if (type !== "oddsChanged" || gameId === undefined || version === undefined) continue;
      this.quotes.push({ node, gameId, version, text: unmarked(message) });
    }
  }
}

/** The open socket keeps the process alive meanwhile. */
function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
