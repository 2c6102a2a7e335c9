// A demonstration inside a running system: the league, the crowd, and the leader that anybody may kill.
import { randomBytes } from "node:crypto";
import { setMaxListeners } from "node:events";
import { type DemoState, QuorumbookClient } from "@quorumbook/client";
import { ask } from "@quorumbook/sources";
import type { AdminCredentials } from "../supervisor/create-admin.ts";
import { HOST, type Ports } from "../config/ports.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { CommandError } from "../lib/command-error.ts";
import { DemoLoad } from "./demo-load.ts";
import { DemoServer } from "./demo-server.ts";
import { League } from "./league.ts";
import { MATCHES_A_ROUND, readSeason } from "./season.ts";
import { ShownNodes } from "./shown-nodes.ts";

export interface DemoOptions {
  /** Whether guests may watch the nodes and kill the leader. */
  readonly isOpen: boolean;
  readonly say: (line: string) => void;
}

export interface SeasonOptions {
  readonly rounds?: number | undefined;
  readonly speed?: number | undefined;
}

/** Longer than a season, and a week's sleep of the machine. */
const KEY_LASTS_MS = 9 * 86_400_000;

export class Demonstration {
  readonly server: DemoServer;
  readonly load: DemoLoad;
  readonly isOpen: boolean;
  readonly nodes: ShownNodes;
  readonly #supervisor: Supervisor;
  readonly #entry: string;
  readonly #say: (line: string) => void;
  readonly #closed = new AbortController();
  #league: League | undefined;

  constructor(supervisor: Supervisor, ports: Pick<Ports, "entry" | "auth">, { isOpen, say }: DemoOptions) {
    this.#supervisor = supervisor;
    this.#entry = `http://${HOST}:${ports.entry}`;
    this.#say = say;
    this.isOpen = isOpen;
    this.load = new DemoLoad(this.#entry, (error) => say(`a demo bettor stopped: ${String(error)}`));
    this.nodes = new ShownNodes(supervisor, {
      entry: this.#entry,
      timeOneBet: () => this.load.timeOneBet(),
      votersMin: 1,
      closed: this.#closed.signal,
      say,
    });
    this.server = new DemoServer(this, ports.auth);
    // Every match of the season waits on this signal.
    setMaxListeners(0, this.#closed.signal);
  }

  /** Resolves when the book shows live matches. `ended` resolves after the season's last result. */
  async openSeason(
    { username, password }: AdminCredentials,
    { rounds = Infinity, speed = 1 }: SeasonOptions = {},
  ) {
    const admin = new QuorumbookClient({ url: this.#entry });
    const problem = await admin.login(username, password);
    if (problem !== null) throw new CommandError(`the demonstration cannot sign in: ${problem.detail}`);
    const expiresAt = new Date(Date.now() + KEY_LASTS_MS).toISOString();
    const { signal } = this.#closed;
    const { key } = await ask(
      () => admin.commands.createKey({ name: "Demonstration", scope: "feed", expiresAt }),
      signal,
    );
    const feed = new QuorumbookClient({ url: this.#entry, key });
    const season = (await readSeason()).slice(0, rounds * MATCHES_A_ROUND);
    this.#league = new League({ feed, admin, season, speed, signal, say: this.#say });
    return this.#league.open();
  }

  /** For `start --demo`: the league plays under an admin account of its own, while the system goes on. */
  playOneSeason(): void {
    this.#supervisor
      .createAdmin(`demo.${randomBytes(4).toString("hex")}`)
      .then((admin) => this.openSeason(admin))
      .catch(
        (error: unknown) =>
          this.#closed.signal.aborted || this.#say(`the simulated league does not start: ${String(error)}`),
      );
  }

  /** The nodes are shutting down. */
  close(): void {
    this.#closed.abort();
    this.load.close();
  }

  async state(): Promise<DemoState> {
    const { round = 1, rounds = 0 } = this.#league ?? {};
    return { ...(await this.nodes.state()), load: this.load.figures, round, rounds };
  }
}
