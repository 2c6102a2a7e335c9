// The simulated operator changes members, transfers leadership, and replaces machines that lost their data.
import { isVoter, memberOf } from "../../core/configuration.ts";
import { majority } from "../../core/quorum.ts";
import type { Random } from "../../core/random.ts";
import { RaftError } from "../../errors.ts";
import type { RaftNode } from "../../raft-node.ts";
import type { AdministrationRequest } from "../../transport/administration-messages.ts";
import { between, chance, pick } from "./chance.ts";
import type { Fleet } from "./fleet.ts";
import { rollBackDisk } from "./older-disk.ts";
import { hasPendingChange } from "./recovery.ts";
import type { SimNetwork } from "./sim-network.ts";
import type { SimNode } from "./sim-node.ts";
import type { Trace } from "./trace.ts";
import type { VirtualTime } from "./virtual-time.ts";

const REQUEST_TIMEOUT_MS = 1000;
/** Machines that may join in one run. */
const JOINS_MAX = 8;

export class Operator {
  readonly #fleet: Fleet;
  readonly #network: SimNetwork;
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #trace: Trace;
  #busy = false;
  #joins = 0;
  #stopped = false;

  constructor(fleet: Fleet, network: SimNetwork, time: VirtualTime, random: Random, trace: Trace) {
    this.#fleet = fleet;
    this.#network = network;
    this.#time = time;
    this.#random = random;
    this.#trace = trace;
  }

  /** Starts no further operations. */
  stop(): void {
    this.#stopped = true;
  }

  /** Whether the victim may lose its data now: the others form a majority, and no other replacement is running. */
  mayLose(victim: SimNode): boolean {
    if (this.#busy || this.#joins >= JOINS_MAX || this.#fleet.full) return false;
    if (this.#fleet.nodes.some((node) => node.lost)) return false;
    if (!this.#fleet.nodes.every((node) => node === victim || this.#recognises(node, victim))) return false;
    // A pending change may cost the majority by itself.
    const leader = this.#fleet.leader?.process?.raft;
    if (leader === undefined || !leader.core.hasBegun || hasPendingChange(leader.core)) return false;
    const { members } = leader.status();
    const voters = members.filter(({ voter }) => voter);
    const left = voters.filter(({ nodeId }) => nodeId !== victim.id);
    return voters.length > 2 && left.length >= majority(voters.length);
  }

  /** Whether a node could tell an emptied member from the real one: by a committed cluster entry, or because they have met. */
  #recognises(node: SimNode, member: SimNode): boolean {
    const core = node.process?.raft.core;
    if (core === undefined) return false;
    const { configuration } = core.configurationAt(core.view().deliveredIndex);
    if (configuration.cluster !== undefined)
      return !hasPendingChange(core) && memberOf(configuration, member.id) !== undefined;
    return isVoter(configuration, member.id) && this.#network.haveMet(node.id, member.id);
  }

  async raiseVersion(through: SimNode): Promise<void> {
    const version = (through.process?.raft.status().machineVersion ?? 1) + 1;
    await this.#ask(through, { type: "raise-version", version });
  }

  /** Restores a member's disk from a backup, which the documentation forbids. */
  async restoreDisk(victim: SimNode): Promise<void> {
    if (!this.mayLose(victim)) return;
    await this.#exclusively(() =>
      rollBackDisk(victim, this.#fleet, async () => {
        await this.#wait(between(this.#random, 100, 600));
        return !this.#stopped;
      }),
    );
  }

  /** A voter becomes a learner, a learner a voter; now and then two changes are asked for at once. */
  async swap(victim: SimNode, other: SimNode): Promise<void> {
    await this.#exclusively(() => this.#swap(victim, other));
  }

  async #swap(victim: SimNode, other: SimNode): Promise<void> {
    if (this.#fleet.nodes.some((node) => node.lost)) return;
    // Every node that thinks it leads is asked, including deposed leaders.
    const asked = this.#fleet.nodes.filter((node) => node.leads);
    const any = this.#someNode();
    if (any !== undefined && chance(this.#random, 0.3)) asked.push(any);
    const operations = asked.flatMap((node) => {
      const member = node.process?.raft.status().members.find(({ nodeId }) => nodeId === victim.id);
      if (member === undefined) return [];
      const type = member.voter ? "demote" : "promote";
      const operation = this.#ask(node, { type, nodeId: victim.id });
      return chance(this.#random, 0.3)
        ? [operation, this.#ask(node, { type: "demote", nodeId: other.id })]
        : [operation];
    });
    await Promise.all(operations);
  }

  async transfer(to: SimNode): Promise<void> {
    const through = this.#someNode();
    if (through !== undefined) await this.#ask(through, { type: "transfer", to: to.id });
  }

  /** Removes a member, leaves its process running for a while, and adds it again with its old data. */
  async removeAndReturn(victim: SimNode): Promise<void> {
    await this.#exclusively(async () => {
      if (this.#fleet.nodes.some((node) => node.lost)) return;
      if (!(await this.#retryUntilDone({ type: "remove", nodeId: victim.id }))) return;
      await this.#wait(between(this.#random, 100, 3000));
      await this.#join(victim);
    });
  }

  /** Replaces a member with a new host. */
  async replace(victim: SimNode): Promise<void> {
    await this.#exclusively(async () => {
      if (this.#joins >= JOINS_MAX || this.#fleet.full) return;
      this.#joins += 1;
      const fresh = this.#fleet.add();
      fresh.start();
      this.#trace.note(this.#time.now, "operator", "replaces", victim.id, fresh.id);
      if (!(await this.#replaceBy(victim, fresh))) return;
      this.#trace.tally("member replaced");
      this.#fleet.retire(victim);
    });
  }

  /** Each retry goes to any node, which continues the replacement. Returns false if the run ends first. */
  async #replaceBy(victim: SimNode, fresh: SimNode): Promise<boolean> {
    const replacement = { old: victim.id, newcomer: fresh.id, address: fresh.address };
    while (!this.#stopped) {
      const outcome = await this.#call(this.#someNode(), "replace", (raft) =>
        raft.replaceMember(replacement, REQUEST_TIMEOUT_MS),
      );
      if (outcome === "done") return true;
      // The victim is not a voter.
      if (outcome === "RAFT_MEMBERSHIP_INVALID")
        return (await this.#join(fresh)) && this.#retryUntilDone({ type: "remove", nodeId: victim.id });
      await this.#wait(between(this.#random, 50, 400));
    }
    return false;
  }

  /** Learner first, voter once it has caught up (thesis §4.2.1). False: the run ended meanwhile. */
  async #join(node: SimNode): Promise<boolean> {
    return (
      (await this.#retryUntilDone({ type: "add-learner", nodeId: node.id, address: node.address })) &&
      (await this.#retryUntilDone({ type: "promote", nodeId: node.id }))
    );
  }

  async #exclusively(work: () => Promise<void>): Promise<void> {
    if (this.#busy || this.#stopped) return;
    this.#busy = true;
    await work();
    this.#busy = false;
  }

  /** Retries until the change has taken effect. Returns false if the run ends first. */
  async #retryUntilDone(operation: AdministrationRequest): Promise<boolean> {
    while (!this.#stopped) {
      const through = this.#someNode();
      const outcome = through === undefined ? "nobody" : await this.#ask(through, operation);
      // An earlier attempt with an unknown outcome may have made the change already.
      if (outcome === "done" || (outcome === "RAFT_MEMBERSHIP_INVALID" && this.#isInEffect(operation)))
        return true;
      await this.#wait(between(this.#random, 50, 400));
    }
    return false;
  }

  /** Whether the leader's members match the request. */
  #isInEffect(operation: AdministrationRequest): boolean {
    const members = this.#fleet.leader?.process?.raft.status().members;
    if (members === undefined || operation.type === "transfer" || operation.type === "raise-version")
      return false;
    const member = members.find(({ nodeId }) => nodeId === operation.nodeId);
    if (operation.type === "remove") return member === undefined;
    return operation.type === "add-learner"
      ? member !== undefined
      : member?.voter === (operation.type === "promote");
  }

  #ask(node: SimNode, operation: AdministrationRequest): Promise<string> {
    return this.#call(node, operation.type, (raft) => raft.administer(operation, REQUEST_TIMEOUT_MS));
  }

  async #call(
    node: SimNode | undefined,
    name: string,
    call: (raft: RaftNode) => Promise<unknown>,
  ): Promise<string> {
    const process = node?.process;
    if (process === undefined) return "nobody";
    const asked = call(process.raft).then(
      () => "done",
      (error: unknown) => {
        if (error instanceof RaftError) return error.code;
        throw error;
      },
    );
    const outcome = await Promise.race([asked, process.ended.then(() => "ended")]);
    this.#trace.note(this.#time.now, "wish", name, outcome);
    this.#trace.tally(outcome === "done" ? `${name} done` : `${name} refused`);
    return outcome;
  }

  #someNode(): SimNode | undefined {
    const up = this.#fleet.nodes.filter((node) => node.process !== undefined && !node.lost);
    return up.length === 0 ? undefined : pick(this.#random, up);
  }

  #wait(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.#time.after(delayMs, resolve);
    });
  }
}
