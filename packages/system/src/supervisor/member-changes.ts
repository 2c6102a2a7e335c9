// Changes which nodes of this machine are members: adds one, rebuilds a damaged one, or removes all but the first.
// One change runs at a time. Each asks the cluster what is left to do, so a change that was interrupted can run again.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { until } from "../lib/until.ts";
import type { DataFolder, Marker } from "../data-folder/data-folder.ts";
import type { LocalNode, LocalNodes } from "./local-nodes.ts";
import { type Member, memberOf, membersEver, membersOf } from "../data-folder/members.ts";
import { type ClusterMember, type MemberChange, OwnNode } from "./own-node.ts";
import { HOST } from "../config/ports.ts";
import type { NodeSpec } from "./process-plan.ts";
import { hasRoom, ROOM_BYTES_MIN } from "../processes/restart-limit.ts";
import { NODES_MAX } from "../config/settings.ts";
import { ProgressDeadline } from "./progress-deadline.ts";
import { bytesIn } from "../data-folder/folder-size.ts";

const AGAIN_MS = 250;
/** A sound node can miss a probe during an election, or on a busy machine. */
const SETTLE_MS = 5_000;
/** A change that nobody waits for says after so long what holds it up. */
const SAY_AFTER_MS = 30_000;
/** A node that is damaged again so soon has a bad disk, which further copies would only fill. */
const REBUILT_ONCE_IN_MS = 3_600_000;

/** Returns the next change, or undefined if the members are as they should be. */
type NextChange = (members: ReadonlyMap<string, ClusterMember>) => MemberChange | undefined;

export interface MemberChangesOptions {
  readonly folder: DataFolder;
  readonly nodes: LocalNodes;
  readonly plan: (number: number, marker: Marker) => NodeSpec;
  readonly say: (line: string) => void;
  readonly stop: AbortSignal;
}

export class MemberChanges {
  readonly #options: MemberChangesOptions;
  readonly #rebuiltAt = new Map<string, number>();
  readonly #toRebuild = new Set<string>();
  #turn: Promise<unknown> = Promise.resolve();
  #waiting = 0;

  constructor(options: MemberChangesOptions) {
    this.#options = options;
  }

  /** Resolves when no change runs. */
  async idle(): Promise<void> {
    await this.#turn;
  }

  /** Resolves when the new node serves. @returns a message for the operator */
  async join(votes: boolean): Promise<string> {
    const { folder, nodes, plan } = this.#options;
    const number = membersEver(folder.marker).length + 1;
    if (number > NODES_MAX) throw new CommandError(`one machine can run at most ${NODES_MAX} nodes`);
    return await this.#atOnce(async () => {
      const joined = (folder.marker.joined ?? 0) + 1;
      const node = nodes.create(plan(number, { ...folder.marker, joined }));
      const { name, logFile } = node.spec;
      const deadline = new ProgressDeadline([node.server]);
      node.server.start();
      try {
        await this.#converge(name, deadline, (members) => admit(node, votes, members));
      } catch (error) {
        await node.server.stop();
        throw error;
      }
      folder.remember({ joined });
      nodes.put(node);
      deadline.renew();
      const isReady = await deadline.until(() => this.#options.stop.aborted || node.server.isReady());
      if (isReady !== true)
        throw new CommandError(`${name} has joined, but is not ready yet; its log: ${logFile}`);
      nodes.announce();
      return `${name} has joined ${votes ? "with a vote" : "as a learner"} (process ${node.server.identity?.pid})`;
    });
  }

  /** Removes every member but the first node. @returns a message for the operator */
  async shrink(): Promise<string> {
    const { folder, nodes } = this.#options;
    return await this.#atOnce(async () => {
      const [kept, ...leaving] = nodes.all;
      if (kept === undefined || leaving.length === 0)
        throw new CommandError("this machine has only one node");
      if (folder.marker.rebuilding !== undefined || !(await until(() => kept.server.isReady(), SETTLE_MS)))
        throw new CommandError(`${kept.id} would be the only node, and is not ready. No member was removed`);
      const view = await this.#linkTo(kept).members();
      const stranger = view?.members.find(({ nodeId }) => !nodes.all.some(({ id }) => id === nodeId));
      if (stranger !== undefined)
        throw new CommandError(`the member ${stranger.nodeId} runs elsewhere, so no member was removed`);
      await this.#converge(
        undefined,
        new ProgressDeadline([]),
        (members) => {
          // Without the members that are down, the others keep their majority.
          const [next] = [...members.values()]
            .filter(({ nodeId }) => nodeId !== kept.id)
            .toSorted((a, b) => Number(a.reachable) - Number(b.reachable));
          return next && { type: "remove", nodeId: next.nodeId };
        },
        kept,
      );
      const places = [];
      for (const node of leaving) places.push(await this.#forget(node));
      return [
        `${kept.id} is the only node now. From the next start on, the book is one process.`,
        `Once a backup has been verified, you can delete ${places.filter((one) => one !== undefined).join(", ")}`,
      ].join("\n");
    });
  }

  /** Replaces a node whose files are damaged or missing, as soon as the other nodes serve. */
  rebuild(name: string): void {
    const { say, stop } = this.#options;
    if (this.#toRebuild.has(name)) return;
    this.#toRebuild.add(name);
    this.#inTurn(() => {
      this.#toRebuild.delete(name);
      return this.#rebuild(name);
    }).catch((error: unknown) => {
      if (!stop.aborted)
        say(`${name} is not rebuilt: ${error instanceof Error ? error.message : String(error)}`);
    });
  }

  async #rebuild(name: string): Promise<void> {
    const { folder, nodes, say, stop } = this.#options;
    const member = membersOf(folder.marker).find((one) => one.name === name);
    let node = nodes.all.find(({ spec }) => spec.name === name);
    const begun = folder.marker.rebuilding;
    if (member === undefined || node === undefined) return;
    if (begun !== undefined && begun.name !== name) throw new CommandError(`${begun.name} comes first`);
    const isDamaged = node.server.state === "down" && node.server.lastExit?.code === exitCodes.damaged;
    if (!isDamaged && begun === undefined) return;
    let votes = begun?.votes;
    if (isDamaged || begun?.oldId === member.id) {
      const sound = await until(
        async () => stop.aborted || (await this.#soundNode(name)),
        Number.POSITIVE_INFINITY,
        AGAIN_MS,
      );
      if (typeof sound !== "object") return;
      const view = await this.#linkTo(sound).members();
      if (view === undefined) return this.rebuild(name);
      votes ??= view.members.find(({ nodeId }) => nodeId === member.id)?.voter;
      if (votes === undefined) {
        await this.#forget(node);
        return say(`${name} had been removed from the cluster, so it is not rebuilt`);
      }
      await this.#requireGoodDisk(name, sound);
      node = await this.#replace(node, member, votes);
    }
    const fresh = node;
    await this.#converge(name, undefined, (members) => {
      if (fresh.server.state === "down")
        throw new CommandError(`it has stopped; its log: ${fresh.spec.logFile}`);
      return admit(fresh, votes === true, members);
    });
    folder.remember({ rebuilding: undefined });
    await new ProgressDeadline([fresh.server]).until(() => stop.aborted || fresh.server.isReady());
    if (!stop.aborted) say(`${name} is rebuilt, and is the member ${fresh.id} now`);
  }

  /** The files stay where they are until the others have committed the old member's removal. */
  async #replace(old: LocalNode, { name, number, id }: Member, votes: boolean): Promise<LocalNode> {
    const { folder, nodes, plan, say, stop } = this.#options;
    const rebuilt = { ...folder.marker.rebuilt, [name]: (folder.marker.rebuilt?.[name] ?? 0) + 1 };
    const newId = memberOf({ ...folder.marker, rebuilt }, number).id;
    say(`${name} is being rebuilt from the other nodes`);
    folder.remember({ rebuilding: { name, oldId: id, votes } });
    await old.server.stop();
    // A leader takes a change of members only after the one before it is committed.
    await this.#converge(name, undefined, (members) => {
      if (members.has(id)) return { type: "remove", nodeId: id };
      if (members.has(newId)) return undefined;
      return { type: "add-learner", nodeId: newId, address: `${HOST}:${old.spec.raftPort}` };
    });
    stop.throwIfAborted();
    const aside = folder.setAside(name);
    if (aside !== undefined) say(`${name}'s old files are kept in ${aside}. Check this disk`);
    folder.remember({ rebuilt });
    this.#rebuiltAt.set(name, performance.now());
    const node = nodes.create(plan(number, folder.marker));
    nodes.put(node);
    node.server.start();
    return node;
  }

  async #requireGoodDisk(name: string, sound: LocalNode): Promise<void> {
    const { path } = this.#options.folder;
    if (performance.now() - (this.#rebuiltAt.get(name) ?? Number.NEGATIVE_INFINITY) < REBUILT_ONCE_IN_MS)
      throw new CommandError(
        "it was rebuilt within the last hour. Check the disk, then start the system again",
      );
    const needed = (await bytesIn(join(path, sound.spec.name))) + ROOM_BYTES_MIN;
    if (await hasRoom(path, needed)) return;
    throw new CommandError(
      `the disk needs ${Math.ceil(needed / (1 << 20))} MiB free. Free some space, then run: ${typedCommand(`cluster restart ${name}`)}`,
    );
  }

  /** @returns where its files are now */
  async #forget(node: LocalNode): Promise<string | undefined> {
    const { folder, nodes } = this.#options;
    folder.remember({ removed: [...(folder.marker.removed ?? []), node.spec.name] });
    nodes.drop(node);
    await node.server.stop();
    return folder.setAside(node.spec.name);
  }

  /** Changes the members until nothing is left to do. @param subject the node that must not be asked */
  async #converge(
    subject: string | undefined,
    deadline: ProgressDeadline | undefined,
    next: NextChange,
    via?: LocalNode,
  ): Promise<void> {
    const { say, stop } = this.#options;
    const began = performance.now();
    let hasSaid = false;
    for (;;) {
      if (stop.aborted) throw new CommandError("the system is stopping");
      const asked = via ?? (await this.#soundNode(subject));
      const link = asked && this.#linkTo(asked);
      const view = await link?.members();
      let why = "No node is ready.";
      if (link !== undefined && view !== undefined) {
        const change = next(new Map(view.members.map((one) => [one.nodeId, one])));
        if (change === undefined) return;
        const refusal = await link.change(change);
        if (refusal === undefined) continue;
        why = refusal.detail;
      }
      const waitedMs = performance.now() - began;
      if ((await deadline?.hasPassed()) === true)
        throw new CommandError(`the members could not be changed: ${why}`);
      if (waitedMs > SAY_AFTER_MS && !hasSaid) say(`the change of members waits: ${why}`);
      hasSaid = waitedMs > SAY_AFTER_MS;
      await sleep(AGAIN_MS);
    }
  }

  async #soundNode(except: string | undefined): Promise<LocalNode | undefined> {
    for (const node of this.#options.nodes.all)
      if (node.spec.name !== except && (await node.server.isReady())) return node;
    return undefined;
  }

  #linkTo({ spec }: LocalNode): OwnNode {
    return new OwnNode(spec.httpPort, () => this.#options.folder.marker.clusterSecret);
  }

  #atOnce(change: () => Promise<string>): Promise<string> {
    if (this.#options.stop.aborted || this.#waiting > 0)
      throw new CommandError("the system is stopping, or another node is joining");
    return this.#inTurn(change);
  }

  #inTurn<Result>(change: () => Promise<Result>): Promise<Result> {
    this.#waiting += 1;
    const done = this.#turn.then(change).finally(() => (this.#waiting -= 1));
    this.#turn = done.catch(() => undefined);
    return done;
  }
}

/** A node comes in as a learner. The leader refuses it a vote until it has caught up. */
function admit(
  { id, spec }: LocalNode,
  votes: boolean,
  members: ReadonlyMap<string, ClusterMember>,
): ReturnType<NextChange> {
  const member = members.get(id);
  if (member === undefined) return { type: "add-learner", nodeId: id, address: `${HOST}:${spec.raftPort}` };
  return votes && !member.voter ? { type: "promote", nodeId: id } : undefined;
}
