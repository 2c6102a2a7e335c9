// The nodes and the simulated customers of a plain start.
import { setTimeout as sleep } from "node:timers/promises";
import { type DemoState, type GameTerms, QuorumbookClient } from "@quorumbook/client";
import { Bettors } from "../demo/bettors.ts";
import { ShownNodes } from "../demo/shown-nodes.ts";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { Crowd } from "./crowd.ts";

/** Three voters are the fewest that keep a majority without their leader. */
const VOTERS_MIN = 3;
const RETRY_MS = 50;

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
    const timePause = () => timeUntilLeader(entry, closed);
    this.nodes = new ShownNodes(supervisor, { timePause, votersMin: VOTERS_MIN, closed, say });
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

/** A linearizable read needs a leader with a majority, as a bet does, but leaves nothing in the book. */
async function timeUntilLeader(url: string, closed: AbortSignal): Promise<number> {
  const [{ http }, began] = [new QuorumbookClient({ url }), performance.now()];
  while (!(await http.get("/api/rules?consistency=linearizable", { retries: 0 })).ok)
    await sleep(RETRY_MS, undefined, { signal: closed });
  return Math.round(performance.now() - began);
}
