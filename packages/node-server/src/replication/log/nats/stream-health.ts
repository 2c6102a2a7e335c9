// What the servers' answers say about the stream's replicas. NATS reports a replica that has lost messages as current,
// so only a count that is too low, or a gap in what a server delivers, shows the damage.
import type { StreamInfo } from "@nats-io/jetstream";
import type { StreamReport } from "../replicated-log.ts";

/** Older servers have lost whole streams in crashes, and do not sync their own Raft log. */
export const SERVER_VERSION_MIN = "2.10.27";
/** An election among the servers takes up to nine seconds, and is no fault. */
const PATIENCE_MS = 10_000;
/** A disk that has lost data stays suspect, although a snapshot has replaced the data. */
const SUSPECT_MS = 86_400_000;

export function isTooOld(version: string): boolean {
  return version.localeCompare(SERVER_VERSION_MIN, "en", { numeric: true }) < 0;
}

type State = StreamReport["servers"][number]["state"];

/** All times are monotonic milliseconds. */
export class StreamHealth {
  #answeredAt: number;
  #isDeleted = false;
  #first = 0;
  #servers = new Map<string, { readonly state: State; readonly soundAt: number }>();
  /** The servers that lack messages up to `through`. A purge past that message repairs them. */
  readonly #damaged = new Map<string, { readonly through: number; readonly foundAt: number }>();
  /** The server that this node is connected to. Any other may have been upgraded meanwhile. */
  #connected: { readonly server: string; readonly version: string } | undefined;

  constructor(now: number) {
    this.#answeredAt = now;
  }

  /** Whether the servers may lack a part of the book, so that a node's memory may be its only copy. */
  get hasLoss(): boolean {
    return this.#isDeleted || [...this.#damaged.values()].some(({ through }) => through >= this.#first);
  }

  /** Takes an answer of the stream's leader. */
  noteInfo({ state, cluster }: Pick<StreamInfo, "state" | "cluster">, now: number): void {
    const leader = cluster?.leader ?? this.#connected?.server ?? "";
    [this.#answeredAt, this.#isDeleted, this.#first] = [now, false, state.first_seq];
    const before = this.#servers;
    this.#servers = new Map([[leader, { state: "leader", soundAt: now }]]);
    for (const { name, current, offline, active } of cluster?.replicas ?? []) {
      // `active` is the time since the last contact in nanoseconds, or 0 if there was none.
      const isSilent = offline || (active === 0 && !current) || active / 1e6 > PATIENCE_MS / 2;
      const own = isSilent ? "dead" : current ? "current" : "lagging";
      this.#servers.set(name, {
        state: own,
        soundAt: own === "current" ? now : (before.get(name)?.soundAt ?? now),
      });
    }
    // Our own purges only remove the beginning, and the stream forbids deleting single messages.
    if (state.messages > 0 && state.messages <= state.last_seq - state.first_seq)
      this.noteGap(leader, state.last_seq - 1, now);
  }

  noteGap(server: string, through: number, now: number): void {
    if ((this.#damaged.get(server)?.through ?? -1) < this.#first)
      this.#damaged.set(server, { through, foundAt: now });
  }

  noteDeleted(): void {
    this.#isDeleted = true;
  }

  noteVersion(server: string, version: string): void {
    this.#connected = { server, version };
  }

  report(now: number): StreamReport {
    const servers = [...this.#servers].map(([name, { state, soundAt }]) => {
      const damage = this.#damaged.get(name);
      const version = this.#connected?.server === name ? this.#connected.version : undefined;
      const isRecent = state !== "leader" && now - soundAt < PATIENCE_MS;
      const isDamaged = damage !== undefined && damage.through >= this.#first;
      return {
        name,
        state: isDamaged ? "damaged" : isRecent ? "current" : state,
        ...(damage && !isDamaged && now - damage.foundAt < SUSPECT_MS && { wasDamaged: true }),
        ...(version !== undefined && isTooOld(version) && { oldVersion: version }),
      } satisfies StreamReport["servers"][number];
    });
    // A server with a new disk also denies the stream, until it has caught up.
    const outage = this.#isDeleted ? "deleted" : "unavailable";
    const state = now - this.#answeredAt > PATIENCE_MS ? outage : "available";
    const working = servers.filter((server) => server.state !== "dead" && server.state !== "lagging").length;
    const spare = state === "available" ? Math.max(0, working - (servers.length >> 1) - 1) : 0;
    return { state, spare, servers: servers.toSorted((one, other) => one.name.localeCompare(other.name)) };
  }
}
