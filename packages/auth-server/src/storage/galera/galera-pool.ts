import { callbackify } from "node:util";
import { type Item, itemOf } from "@quorumbook/server-kit";
import type { MysqlPool } from "kysely";
import { createPool, type PoolOptions } from "mysql2";
import { messageOf, StoreError } from "../../errors.ts";
import { NO_ROOM, numberOf, toStoreError } from "../mysql-errors.ts";
import { prepared, type PreparedPool } from "../mysql-pool.ts";
import { chooseServer, commonCluster } from "./choose-server.ts";
import { GaleraServer } from "./galera-server.ts";
import { withLocksOn } from "./migration-lock.ts";
import { setLane } from "./user-ids.ts";

/** While queries come, the servers are asked this often. */
const LOOK_EVERY_MS = 1_000;

/** Gives out connections to one server of a Galera cluster, and moves when another is the better choice. It repeats no query. */
export class GaleraPool implements MysqlPool {
  readonly #servers: readonly GaleraServer[];
  readonly #pools: readonly PreparedPool[];
  /** The cluster that this process has found first. It never uses another. */
  #cluster: string | undefined;
  #place: number | undefined;
  #looking: Promise<void> | undefined;
  #lookedAt = Number.NEGATIVE_INFINITY;

  /** @param servers in the order in which they are preferred */
  constructor(servers: readonly PoolOptions[]) {
    this.#servers = servers.map((options) => new GaleraServer(options));
    this.#pools = servers.map((options, place) =>
      prepared(
        createPool(options).on("connection", (connection) => {
          connection.query(setLane(place, servers.length), (error) => error && connection.destroy());
        }),
        (error) => this.#noteRefusal(place, error),
      ),
    );
  }

  getConnection(callback: Parameters<MysqlPool["getConnection"]>[0]): void {
    const take = (): void => {
      const pool = this.#pools[this.#place ?? -1];
      if (pool === undefined) callback(this.#whyNone(), undefined as never);
      else pool.getConnection(callback);
    };
    const looked = this.#lookIfDue();
    // A dead server makes each look slow, so only a query without a server waits for it.
    if (this.#place === undefined) void looked.then(take);
    else take();
  }

  end(callback: (error: unknown) => void): void {
    const pools = this.#pools.map((pool) => new Promise((resolve) => pool.end(resolve)));
    callbackify(() => Promise.all([...pools, ...this.#servers.map((server) => server.close())]))(callback);
  }

  /** Runs `work` while no other process does so on any server that answers. */
  async exclusively(work: () => Promise<void>): Promise<void> {
    await this.#lookIfDue();
    await withLocksOn(
      this.#servers.filter(({ state }) => state?.isReady === true),
      work,
    );
  }

  /** The accounts work without one server, so nobody else would notice its loss. */
  async findings(): Promise<Item[]> {
    await this.#lookIfDue();
    return this.#servers.flatMap((server) => {
      const fault = this.#faultOf(server);
      if (fault === undefined) return [];
      const text = `The database server ${server.address} ${fault}.`;
      const mend =
        server.state?.refusal === undefined
          ? "Start that server, or correct it as its log says."
          : "Free some space on its disk, or switch that setting off. After a full disk, it is tried again within 16 minutes.";
      const remedy = `${mend} Leave the other servers running.`;
      return itemOf("database-server", text, remedy, server.address);
    });
  }

  #lookIfDue(): Promise<void> {
    if (performance.now() - this.#lookedAt < LOOK_EVERY_MS) return Promise.resolve();
    return (this.#looking ??= this.#look());
  }

  async #look(): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.look()));
    this.#choose();
    [this.#looking, this.#lookedAt] = [undefined, performance.now()];
  }

  /** The next query goes elsewhere. A setting shows at the next look, so it is made at once. */
  #noteRefusal(place: number, error: unknown): void {
    if (NO_ROOM.has(numberOf(error) ?? 0)) this.#servers[place]?.noteFullDisk(messageOf(error));
    this.#lookedAt = Number.NEGATIVE_INFINITY;
    this.#choose();
  }

  #choose(): void {
    const states = this.#servers.map(({ state }) => state);
    this.#cluster ??= commonCluster(states);
    const place = chooseServer(states, this.#cluster);
    // Connections from an earlier time at that server may have died with it.
    if (place !== undefined && place !== this.#place) this.#pools[place]?.retireAll();
    this.#place = place;
  }

  #faultOf({ state, failure }: GaleraServer): string | undefined {
    if (state === undefined) return `does not respond (${messageOf(toStoreError(failure) ?? failure)})`;
    if (state.cluster === "") return "does not run Galera";
    if (!state.isReady) return "has no quorum, or has not caught up";
    if (state.cluster !== this.#cluster) return `belongs to a different cluster, ${state.cluster}`;
    if (state.size < (this.#servers[this.#place ?? -1]?.state?.size ?? 0))
      return "runs apart from the others";
    if (state.refusal !== undefined) return `refuses writes (${state.refusal})`;
    return state.flushesCommits
      ? undefined
      : "can lose commits, because innodb_flush_log_at_trx_commit is not 1";
  }

  #whyNone(): StoreError {
    const faults = this.#servers.map((server) => `${server.address} ${this.#faultOf(server)}`);
    return new StoreError("STORE_UNAVAILABLE", `no database server can be used: ${faults.join("; ")}`);
  }
}
