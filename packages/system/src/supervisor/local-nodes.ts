// The game nodes of this machine, and when one of them is started again.
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import { exitCodes } from "../lib/exit-codes.ts";
import { ownerAdviceAfter } from "../data-folder/owner-advice.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { type DataFolder } from "../data-folder/data-folder.ts";
import {
  type Managed,
  type ProcessEvents,
  type ProcessExit,
  withoutReplaceAdvice,
} from "../processes/managed-process.ts";
import { hasData, membersOf } from "../data-folder/members.ts";
import { HOST } from "../config/ports.ts";
import type { NodeSpec, ProcessPlan } from "./process-plan.ts";
import { FAILURES_FORGOTTEN_MS, FAILURES_MAX, waitForRoom } from "../processes/restart-limit.ts";

export interface LocalNode {
  /** Its id in the cluster. */
  readonly id: string;
  readonly spec: NodeSpec;
  readonly server: Managed;
}

export interface LocalNodesOptions {
  readonly plan: ProcessPlan;
  readonly folder: DataFolder;
  readonly manage: (spec: NodeSpec, mayRestart: NonNullable<ProcessEvents["mayRestart"]>) => Managed;
  readonly onDamaged: (node: LocalNode) => void;
  readonly onChanged: () => void;
  /** The entry point's list of nodes was written again. */
  readonly onListed: () => void;
  readonly say: (line: string) => void;
  readonly stop: AbortSignal;
}

export class LocalNodes {
  readonly #options: LocalNodesOptions;
  #nodes: readonly LocalNode[];

  constructor(options: LocalNodesOptions) {
    this.#options = options;
    this.#nodes = options.plan.nodes.map((spec) => this.create(spec));
  }

  get all(): readonly LocalNode[] {
    return this.#nodes;
  }

  /** The node is not started, and does not yet belong to the others. */
  create(spec: NodeSpec): LocalNode {
    const { manage, onDamaged, say } = this.#options;
    let failures = 0;
    const mayRestart = ({ code, lastWords }: ProcessExit, livedMs: number): boolean => {
      if (this.#isOnNats || !this.#nodes.includes(node)) return true;
      if (code === exitCodes.damaged) {
        say(`${node.id} is damaged: ${this.#nodes.length > 1 ? withoutReplaceAdvice(lastWords) : lastWords}`);
        onDamaged(node);
        return false;
      }
      if (this.#refuseWithoutData(node)) return false;
      if (code !== exitCodes.broken) return true;
      failures = livedMs > FAILURES_FORGOTTEN_MS ? 1 : failures + 1;
      if (failures < FAILURES_MAX) return true;
      failures = 0;
      void this.#giveUp(node, lastWords);
      return false;
    };
    const node = { id: spec.env["QUORUMBOOK_NODE_ID"] ?? spec.name, spec, server: manage(spec, mayRestart) };
    return node;
  }

  /** Adds the node, or puts it in the place of the one with its name. */
  put(node: LocalNode): void {
    const at = this.#nodes.findIndex(({ spec }) => spec.name === node.spec.name);
    this.#nodes = at < 0 ? [...this.#nodes, node] : this.#nodes.with(at, node);
    this.#options.onChanged();
  }

  drop(node: LocalNode): void {
    this.#nodes = this.#nodes.filter((one) => one !== node);
    this.announce();
  }

  /** Tells the entry point which nodes there are. */
  announce(): void {
    this.writeList();
    this.#options.onListed();
  }

  writeList(): void {
    const lines = this.#nodes.map(({ spec }) => `${HOST}:${spec.httpPort}\n`);
    writeDisposableSync(this.#options.plan.nodesFile, lines.join(""));
  }

  start(node: LocalNode): void {
    if (!this.#refuseWithoutData(node)) node.server.start();
  }

  /** Joined nodes may be learners, so this counts on the smallest possible majority. On NATS, nodes need none. */
  mayBeMajority(count: number): boolean {
    const { marker } = this.#options.folder;
    const voters = membersOf(marker).filter(({ number }) => number <= marker.nodes).length;
    return this.#isOnNats ? count > 0 : count > voters / 2;
  }

  get #isOnNats(): boolean {
    return this.#options.folder.marker.log !== undefined;
  }

  /** With an empty folder, a member would have forgotten its votes, and a book of one node would begin again. */
  #refuseWithoutData(node: LocalNode): boolean {
    const { folder, plan, onDamaged, say } = this.#options;
    const { adminMade, rebuilding } = folder.marker;
    const { name, env } = node.spec;
    const nodeFolder = env["QUORUMBOOK_NODE_DATA"] ?? "";
    const isNew = (rebuilding?.name === name && rebuilding.oldId !== node.id) || plan.isNewcomer?.() === true;
    if (this.#isOnNats || !adminMade || isNew || hasData(nodeFolder)) return false;
    const lastWords = `its files are missing from ${nodeFolder}`;
    node.server.refuse({ how: "no data", code: exitCodes.damaged, lastWords });
    say(`${node.id} is damaged: ${lastWords}`);
    onDamaged(node);
    return true;
  }

  async #giveUp(node: LocalNode, lastWords: string): Promise<void> {
    const { folder, say, stop } = this.#options;
    const {
      id: name,
      spec: { logFile },
    } = node;
    if (await waitForRoom(folder.path, say, stop)) {
      if (!stop.aborted && this.#nodes.includes(node)) this.start(node);
      return;
    }
    const advice = ownerAdviceAfter(lastWords, folder.path);
    say(
      `${name} has failed ${FAILURES_MAX} times in a row, and stays down: ${lastWords}\n  its log: ${logFile}\n` +
        (advice === undefined ? "" : `  ${advice}\n`) +
        `  Remove the cause, then run: ${typedCommand(`cluster restart ${name}`)}`,
    );
  }
}
