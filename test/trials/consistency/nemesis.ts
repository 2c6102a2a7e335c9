import { setTimeout as sleep } from "node:timers/promises";
import type { NodeStatus } from "@quorumbook/system";
import type { Random } from "../crowd/random.ts";
import type { TrialSystem } from "../system/trial-system.ts";
import { waitUntilBack } from "../system/wait-until-back.ts";

/** Kills and pauses leaders, and sometimes followers. A majority is never down for long. */
export class Nemesis {
  readonly counts = { killedLeaders: 0, killedFollowers: 0, pausedLeaders: 0, pausedFollowers: 0 };
  readonly #system: TrialSystem;
  readonly #random: Random;
  readonly #say: (line: string) => void;

  constructor(system: TrialSystem, random: Random, say: (line: string) => void) {
    this.#system = system;
    this.#random = random;
    this.#say = say;
  }

  async run(done: () => boolean): Promise<void> {
    while (!done()) {
      await sleep(this.#random.int(1_000, 3_000));
      const nodes = await this.#system.nodes();
      const leader = nodes.find(({ role }) => role === "leader");
      if (done() || leader === undefined) continue;
      const dice = this.#random.int(0, 9);
      if (dice < 3) await this.#kill(leader, "killedLeaders");
      else if (dice < 5) await this.#kill(this.#otherThan(leader, nodes), "killedFollowers");
      else if (dice < 8) await this.#pause(leader, "pausedLeaders");
      else await this.#pause(this.#otherThan(leader, nodes), "pausedFollowers");
    }
  }

  #otherThan(leader: NodeStatus, nodes: readonly NodeStatus[]): NodeStatus {
    return this.#random.pick(nodes.filter(({ nodeId }) => nodeId !== leader.nodeId));
  }

  async #kill({ nodeId }: NodeStatus, what: "killedLeaders" | "killedFollowers"): Promise<void> {
    await this.#system.control.act("kill", nodeId);
    this.counts[what] += 1;
    this.#say(`killed ${nodeId}${what === "killedLeaders" ? ", the leader" : ""}`);
    await sleep(this.#random.int(200, 2_000));
    await this.#system.control.act("restart", nodeId);
    await waitUntilBack(this.#system, nodeId);
  }

  /**
   * Long enough for the others to elect: the old leader wakes up and believes for a moment that it still leads. A
   * follower wakes up behind its clients.
   */
  async #pause({ nodeId }: NodeStatus, what: "pausedLeaders" | "pausedFollowers"): Promise<void> {
    await this.#system.control.act("pause", nodeId);
    this.counts[what] += 1;
    this.#say(`paused ${nodeId}${what === "pausedLeaders" ? ", the leader" : ""}`);
    await sleep(this.#random.int(700, 3_000));
    await this.#system.control.act("resume", nodeId);
    await waitUntilBack(this.#system, nodeId);
  }
}
