// The nodes and the simulated customers of a plain start.
import { setTimeout as sleep } from "node:timers/promises";
import type { DemoState, GameTerms } from "@quorumbook/client";
import { Bettors } from "../demo/bettors.ts";
import { ShownNodes } from "../demo/shown-nodes.ts";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { Crowd } from "./crowd.ts";

/** Three voters are the fewest that keep a majority without their leader. */
const VOTERS_MIN = 3;

export class Playground {
  readonly nodes: ShownNodes;
  readonly crowd: Crowd;
  readonly #bettors: Bettors;
  readonly #entry: string;

  constructor(supervisor: Supervisor, entry: string, closed: AbortSignal, say: (line: string) => void) {
    this.#entry = entry;
    this.#bettors = new Bettors(entry, closed);
    this.crowd = new Crowd(this.#bettors, {
      closed,
      say,
      now: () => performance.now(),
      wait: (ms) => sleep(ms, undefined, { ref: false }),
    });
    this.nodes = new ShownNodes(supervisor, { entry, votersMin: VOTERS_MIN, closed, say });
  }

  async state(): Promise<DemoState> {
    const nodes = await this.nodes.state();
    const { gameId } = this.crowd;
    return { ...nodes, load: { ...this.#bettors.figures, running: gameId !== null }, crowdAt: gameId };
  }

  /** @param authorization the admin's, because only staff may read the opening chances */
  async callCrowd(gameId: number, authorization: string): Promise<string> {
    const read = (path: string) =>
      httpJson(`${this.#entry}${path}?consistency=linearizable`, { headers: { authorization } });
    const [game, terms] = await Promise.all([
      read(`/api/games/${gameId}`),
      read(`/api/admin/games/${gameId}/terms`),
    ]);
    if (terms.status !== 200 || (game.json as { status?: unknown } | undefined)?.status !== "open")
      throw new CommandError(`There is no open game ${gameId}.`);
    return await this.crowd.call(gameId, terms.json as GameTerms);
  }
}
