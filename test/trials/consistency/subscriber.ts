import type { EventStream } from "@quorumbook/client";
import { until } from "@quorumbook/system/command";
import type { Session } from "../crowd/session.ts";
import type { History, Segment } from "./history.ts";
import { isSnapshot, type Received, segmentsOf, unmarked } from "./segments.ts";

/** How long a subscriber may take for the last events. Its pauses between connections grow to 8 s. */
const CATCH_UP_MS = 60_000;

/** Follows all games and one user for a whole run, as a program does: the client library reconnects and resumes. */
export class Subscriber {
  readonly #username: string;
  readonly #stream: EventStream;
  readonly #public = new Heard();
  readonly #personal = new Heard();
  /** Where the personal stream began. */
  #from: number | undefined;

  constructor({ username, client }: Session) {
    this.#username = username;
    this.#stream = client.follow({
      onPublic: (message) => this.#public.add(message),
      onPersonal: (message) => this.#personal.add(message),
      onAuthenticated: (index) => void (this.#from ??= index),
    });
  }

  /** Waits for the last events that others have seen. Whatever is still missing then counts as a gap. */
  async finish({ ledgers, segments }: History): Promise<Segment[]> {
    const [rows = []] = ledgers.get(this.#username)?.values() ?? [];
    const { index = 0, seq = 0 } = rows.at(-1) ?? {};
    const ofAll = segments.filter(({ stream }) => stream === "public");
    const newest = Math.max(0, ...ofAll.map(({ messages }) => messages.at(-1)?.index ?? 0));
    const hasOwn = (): boolean => (this.#from ?? 0) >= index || this.#personal.seq >= seq;
    await until(() => hasOwn() && this.#public.index >= newest, CATCH_UP_MS);
    const node = `${this.#username}'s subscriber`;
    return [
      ...segmentsOf({ node, stream: "public", from: 0, through: newest - 1 }, this.#public.messages),
      ...segmentsOf(
        { node, stream: this.#username, from: this.#from ?? 0, through: index },
        this.#personal.messages,
      ),
    ];
  }

  stop(): void {
    this.#stream.stop();
  }
}

/** The messages of one stream, without the repeats that come because the library resumes one index early. */
class Heard {
  readonly messages: Received[] = [];
  index = 0;
  /** That of the newest balance. */
  seq = 0;
  readonly #known = new Set<string>();

  add(message: Received): void {
    if (isSnapshot(message)) this.#known.clear();
    const text = unmarked(message);
    if (message.type === "oddsChanged" || this.#known.has(text)) return;
    this.#known.add(text);
    this.messages.push(message);
    this.index = message.index ?? 0;
    if (message.type === "balanceChanged" || isSnapshot(message)) this.seq = message.seq ?? 0;
  }
}
