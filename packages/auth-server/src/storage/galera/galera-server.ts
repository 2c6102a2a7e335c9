import { backoffMs } from "@quorumbook/server-kit";
import {
  type Connection,
  createConnection,
  createPool,
  type Pool,
  type PoolOptions,
  type RowDataPacket,
} from "mysql2/promise";
import type { ServerState } from "./choose-server.ts";

const ANSWER_MS_MAX = 1_500;
/** The values of `wsrep_local_state`. */
const [DONOR, SYNCED] = ["2", "4"];
const STATUS = `show global status where variable_name in
  ('wsrep_cluster_state_uuid', 'wsrep_cluster_size', 'wsrep_cluster_status', 'wsrep_local_state', 'wsrep_ready')`;
const SETTINGS = `show global variables where variable_name in
  ('innodb_flush_log_at_trx_commit', 'read_only', 'wsrep_reject_queries')`;
/**
 * A full disk refuses only the writes that need more room, so no probe can show that it is mended. The server is passed over
 * for this long, and twice as long each time that it refuses again.
 */
const PASSED_OVER_MS = 60_000;
const PASSED_OVER_MS_MAX = 16 * PASSED_OVER_MS;

/** One listed server, and what it has last said about itself. */
export class GaleraServer {
  readonly address: string;
  /** Undefined if it has not answered the last look. */
  state: ServerState | undefined;
  /** Why it has not. */
  failure: unknown;
  readonly #options: PoolOptions;
  /** The looks have a connection of their own, because all others may be waiting. */
  readonly #probe: Pool;
  #refused: { readonly reason: string; readonly count: number; readonly until: number } | undefined;

  constructor(options: PoolOptions) {
    this.address = `${options.host}:${options.port}`;
    this.#options = options;
    this.#probe = createPool({ ...options, connectionLimit: 1, connectTimeout: ANSWER_MS_MAX });
  }

  async look(): Promise<void> {
    try {
      [this.state, this.failure] = [await this.#ask(), undefined];
    } catch (error) {
      [this.state, this.failure] = [undefined, error];
    }
  }

  /** It has refused a write for lack of room. Galera does not notice that, because nothing was replicated. */
  noteFullDisk(reason: string): void {
    const [last, now] = [this.#refused, performance.now()];
    if (last !== undefined && now < last.until) return;
    const count = last !== undefined && now < last.until + PASSED_OVER_MS_MAX ? last.count + 1 : 1;
    this.#refused = { reason, count, until: now + backoffMs(count, PASSED_OVER_MS, PASSED_OVER_MS_MAX) };
    this.state &&= { ...this.state, refusal: reason };
  }

  connect(): Promise<Connection> {
    return createConnection(this.#options);
  }

  async close(): Promise<void> {
    await this.#probe.end().catch(() => undefined);
  }

  async #ask(): Promise<ServerState> {
    const connection = await this.#probe.getConnection();
    const said = new Map<unknown, string>();
    try {
      for (const sql of [STATUS, SETTINGS]) {
        const [rows] = await connection.query<RowDataPacket[]>({ sql, timeout: ANSWER_MS_MAX });
        for (const row of rows) said.set(row["Variable_name"], String(row["Value"]));
      }
    } catch (error) {
      connection.destroy();
      throw error;
    }
    connection.release();
    const phase = said.get("wsrep_local_state");
    const isInMajority = said.get("wsrep_cluster_status") === "Primary" && said.get("wsrep_ready") === "ON";
    return {
      cluster: said.get("wsrep_cluster_state_uuid") ?? "",
      size: Number(said.get("wsrep_cluster_size") ?? 0),
      isReady: isInMajority && (phase === SYNCED || phase === DONOR),
      refusal: this.#refusalIn(said),
      isDonor: phase === DONOR,
      flushesCommits: ["1", "3"].includes(said.get("innodb_flush_log_at_trx_commit") ?? ""),
    };
  }

  #refusalIn(said: ReadonlyMap<unknown, string>): string | undefined {
    if ((said.get("read_only") ?? "OFF") !== "OFF") return "read_only is on";
    if ((said.get("wsrep_reject_queries") ?? "NONE") !== "NONE") return "wsrep_reject_queries is set";
    return performance.now() < (this.#refused?.until ?? 0) ? this.#refused?.reason : undefined;
  }
}
