import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { auditBooks, compareDigests } from "../crowd/audit.ts";
import { type Findings, noFindings, noteWrongWrite } from "../crowd/checks.ts";
import { seededRandom } from "../crowd/random.ts";
import { readAtNode } from "../crowd/read-at-node.ts";
import { registerPeople } from "../crowd/register-people.ts";
import { Session } from "../crowd/session.ts";
import type { BettingSystem } from "../system/trial-system.ts";
import { checkAnswers, checkHistory } from "./check-history.ts";
import type { History } from "./history.ts";
import { Listener } from "./listener.ts";
import { readLedgers } from "./read-ledgers.ts";
import { RecordingClient, type ClientContext } from "./recording-client.ts";
import { BusyHouse } from "./busy-house.ts";

export interface CrowdOptions {
  readonly clients: number;
  readonly seed: number;
  /**
   * Sends every second client through the entry point instead of directly to nodes. Also adds clients there that start
   * writes at a fixed rate, without waiting for answers.
   */
  readonly atEntry?: boolean;
}

/** The result of the checks at the end. */
export interface Conclusion {
  readonly history: History;
  readonly digestsEqual: boolean;
  readonly faults: readonly string[];
}

const LISTENERS = 8;
const ARRIVING = 8;
/** The interval of the clients that write at a fixed rate. */
const ARRIVE_EVERY_MS = 200;
/** Used as the node's name for requests to the entry point. */
export const ENTRY = "entry";

/** Runs clients, listeners and an admin, then checks their answers against the books. */
export class RecordedCrowd {
  readonly clients: readonly RecordingClient[];
  readonly sessions: readonly Session[];
  readonly #admin: Session;
  readonly #system: BettingSystem;
  readonly #origins: ReadonlyMap<string, string>;
  readonly #sockets: ReadonlyMap<string, string>;
  readonly #house: BusyHouse;
  readonly #listeners: readonly Listener[];
  /** The first so many clients write at a fixed rate. */
  readonly #arriving: number;
  readonly #say: (line: string) => void;
  /** The newest log index that any client has seen. */
  #newest = 0;

  private constructor(
    system: BettingSystem,
    origins: ReadonlyMap<string, string>,
    admin: Session,
    sessions: readonly Session[],
    { seed, atEntry = false }: CrowdOptions,
    say: (line: string) => void,
  ) {
    this.#system = system;
    this.#origins = origins;
    this.#admin = admin;
    this.sessions = sessions;
    this.#say = say;
    this.#house = new BusyHouse(admin, seededRandom(seed + 1));
    const entry = new Map([[ENTRY, system.entry]]);
    this.#arriving = atEntry ? ARRIVING : 0;
    this.clients = sessions.map((session, at) => {
      const around: ClientContext = {
        origins: atEntry && (at % 2 === 0 || at < ARRIVING) ? entry : origins,
        betsOverSocket: atEntry && at % 4 === 0,
        games: this.#house.games,
        ended: this.#house.ended,
        told: (index) => {
          this.#newest = Math.max(this.#newest, index);
        },
      };
      return new RecordingClient(session, around, seededRandom(seed + 100 + at));
    });
    const places = [...origins, ...(atEntry ? entry : [])];
    this.#sockets = new Map(places.map(([id, url]) => [id, `${url.replace(/^http/, "ws")}/ws`]));
    this.#listeners = Array.from(
      { length: LISTENERS },
      (_, at) => new Listener(this.#sockets, sessions, seededRandom(seed + 10_000 + at), () => this.#newest),
    );
  }

  /** Makes an admin, and registers everybody. */
  static async gather(
    system: BettingSystem,
    options: CrowdOptions,
    say: (line: string) => void,
  ): Promise<RecordedCrowd> {
    const { entry } = system;
    const name = `admin-${randomBytes(4).toString("hex")}`;
    const admin = await Session.logIn(entry, await system.createAdmin(name));
    say(`${options.clients} people register …`);
    const count = options.clients + (options.atEntry === true ? ARRIVING : 0);
    const sessions = await registerPeople(entry, "client", count);
    return new RecordedCrowd(system, await system.origins(), admin, sessions, options, say);
  }

  /** Runs the clients until the trial ends. */
  async run(over: () => boolean): Promise<void> {
    await Promise.all([
      this.#house.run(over),
      ...this.clients.map((client, at) =>
        at < this.#arriving ? client.arrive(over, ARRIVE_EVERY_MS) : client.run(over),
      ),
      ...this.#listeners.map((listener) => listener.run(over)),
    ]);
  }

  /** Resolves undecided writes, reads every node's book, and runs the checks. */
  async conclude(): Promise<Conclusion> {
    this.#say("resolving undecided writes …");
    await Promise.all(this.clients.map((client) => client.resolve()));
    const [last] = this.#listeners;
    for (const [node, url] of this.#sockets) await last?.listen(node, url, undefined, 0, 500);
    await sleep(500);
    const findings = noFindings();
    const end = await this.#endOfLog(findings);
    const ledgers = await readLedgers(this.sessions, this.#origins, end);
    const history: History = { ...this.#answers(), ledgers };
    this.#say(`checking ${history.operations.length} operations …`);
    const faults = checkHistory(history);
    await auditBooks(this.#system, this.#admin, end, findings);
    const digestsEqual = await compareDigests(this.#system, findings);
    return { history, digestsEqual, faults: [...faults, ...findings.faults] };
  }

  /** Runs the checks that need no node, for a run that cannot be concluded. */
  checkAnswers(): string[] {
    return checkAnswers(this.#answers());
  }

  #answers(): Omit<History, "ledgers"> {
    return {
      operations: this.clients.flatMap(({ operations }) => operations),
      segments: this.#listeners.flatMap(({ segments }) => segments),
      quotes: this.#listeners.flatMap(({ quotes }) => quotes),
    };
  }

  /** Asks a majority for the newest index. A wait for an index that is lost would only time out. */
  async #endOfLog(findings: Findings): Promise<number> {
    // The house may have settled a game after the last answer to a client.
    const seen = Math.max(this.#newest, this.#admin.client.http.seenIndex);
    const http = this.#admin.at(this.#system.entry);
    await readAtNode(http, "/api/admin/book?consistency=linearizable", 0);
    if (http.seenIndex < seen)
      noteWrongWrite(findings, `the log ends at ${http.seenIndex}, but a client has seen ${seen}`);
    return http.seenIndex;
  }
}
