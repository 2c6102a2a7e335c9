// The values that a cluster holds: one record in the book, sealed to each member's own key.
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { type ClusterRecords, type MemberReport, recordIn } from "@quorumbook/server-kit";
import { isSetting } from "../../config/env-file.ts";
import type { ChangeRefusal } from "../../supervisor/own-node.ts";
import { CommandError } from "../../lib/command-error.ts";
import { type Held, readHeld, readMemberKey, type Values } from "./held-files.ts";
import { type Records, type RecordStore, recordStoreAt } from "./record-store.ts";
import { seal, unseal } from "./seal.ts";

export type { Values };

export interface Member {
  readonly id: string;
  readonly address: string;
  readonly isReachable: boolean;
  /** It has none before its first start. */
  readonly key: string | undefined;
  readonly report: MemberReport | undefined;
}

/** The revision is 0 until the values are sealed to this machine. */
export interface View extends Held, Pick<Records, "records" | "leader" | "isTakingOver"> {
  readonly self: string;
  readonly members: readonly Member[];
}

export interface Pace {
  readonly lookMs: number;
  /** An election or a restart may keep a node silent for so long. */
  readonly patienceMs: number;
}

const PACE: Pace = { lookMs: 200, patienceMs: 30_000 };
/** A wait for the other members ends after so many times the patience without progress. */
const PATIENCES = 10;
const LEAKS_KEPT = 8;
const LASTING = new Set(["book_ended", "invalid_request"]);

export class ClusterValues {
  readonly dataDir: string;
  readonly pace: Pace;
  readonly #store: RecordStore;
  #refusal: ChangeRefusal | undefined;

  constructor(dataDir: string, store: RecordStore, pace = PACE) {
    this.dataDir = dataDir;
    this.pace = pace;
    this.#store = store;
  }

  static at(dataDir: string): ClusterValues {
    return new ClusterValues(dataDir, recordStoreAt(dataDir));
  }

  /** Returns undefined unless this machine is a member, and in touch with a majority. */
  async look(): Promise<View | undefined> {
    const found = await this.#store.read();
    this.#refusal = "code" in found ? found : undefined;
    if ("code" in found || !found.members.some(({ nodeId }) => nodeId === found.nodeId)) return undefined;
    const { nodeId: self, leader, records } = found;
    const pinned = recordIn(records, "values")?.keys;
    const members = found.members.map(({ nodeId: id, address, reachable }) => {
      const report = recordIn(records, `member/${id}`);
      // A book that grows into a cluster gets a new id, and must not seal itself out before its first report.
      const ownKey = id === self ? readMemberKey(this.dataDir)?.publicKey : undefined;
      const key = pinned?.[id] ?? report?.key ?? ownKey;
      return {
        id,
        address,
        isReachable: reachable || id === self,
        key,
        report: report?.key === key ? report : undefined,
      };
    });
    const held = await this.newest(records.find(({ name }) => name === "values")?.text);
    return { ...held, self, leader, members, records, isTakingOver: found.isTakingOver };
  }

  /** Opens a record of values. A recovered log may be behind this machine's copy, and then the copy counts. */
  async newest(sealed: string | undefined): Promise<Held> {
    const [held, key] = [readHeld(this.dataDir), readMemberKey(this.dataDir)];
    if (!sealed || sealed === held.sealed || key === undefined) return held;
    const record = JSON.parse(sealed) as ClusterRecords["values"];
    const values = record.revision < held.revision ? undefined : await unseal(record.sealed, key);
    return values === undefined ? held : { revision: record.revision, values, sealed };
  }

  /** Waits until this machine can open the values. @throws CommandError */
  async require(): Promise<View> {
    await this.#store.wake();
    return await this.insist((view) => view);
  }

  /** @param edit may be called again, if another machine was faster. @returns the revision that has the change */
  async change(edit: (values: Values, view: View) => Values | Promise<Values>): Promise<number> {
    await this.#store.wake();
    let sent: Values | undefined;
    return await this.insist(async (view) => {
      // The answer to the last write may have been lost.
      if (!isDeepStrictEqual(view.values, sent)) sent = await edit(view.values, view);
      if (isDeepStrictEqual(view.values, sent) && isSealedToMembers(view)) return view.revision;
      return (await this.sealFor(view, sent ?? view.values)) ? view.revision + 1 : undefined;
    });
  }

  /** Writes the next revision, for the members of the view alone. */
  async sealFor(view: View, values: Values): Promise<boolean> {
    const keys = keysOf(view);
    return await this.put(view, "values", {
      revision: view.revision + 1,
      keys,
      settings: Object.keys(values).filter(isSetting),
      sealed: await seal(values, Object.values(keys)),
    });
  }

  /** Writes or removes a record, unless it has changed since the view. Returns whether that is known to have happened. */
  async put<Name extends keyof ClusterRecords>(
    { records }: View,
    name: Name,
    record: ClusterRecords[Name] | undefined,
  ): Promise<boolean> {
    const ifIndex = records.find((one) => one.name === name)?.index ?? 0;
    const answer = await this.#store.write({
      name,
      ifIndex,
      text: record === undefined ? "" : JSON.stringify(record),
    });
    if (typeof answer !== "boolean") this.#refusal = answer;
    return answer === true;
  }

  /** @returns the members that are down. @throws CommandError if a member cannot take the revision */
  untilTaken(revision: number, say: (line: string) => void = () => undefined): Promise<string[]> {
    return this.untilAll(
      ({ id, report: { taken = 0, failure } = {} }) => {
        if (failure !== undefined && failure.revision >= revision)
          throw new CommandError(`the cluster holds the change, but it fails on ${id}: ${failure.reason}`);
        return taken >= revision;
      },
      (id) => say(`${id} has taken the change`),
    );
  }

  /** Waits for every member that answers or restarts. @returns the others */
  async untilAll(
    isDone: (member: Member, view: View) => boolean,
    onDone?: (id: string) => void,
  ): Promise<string[]> {
    const { lookMs, patienceMs } = this.pace;
    const done = new Set<string>();
    for (let movedAt = performance.now(); ; await sleep(lookMs)) {
      const view = await this.insist((seen) => seen, PATIENCES * patienceMs);
      for (const member of view.members) {
        if (done.has(member.id) || !isDone(member, view)) continue;
        done.add(member.id);
        onDone?.(member.id);
        movedAt = performance.now();
      }
      const left = view.members.filter(({ id }) => !done.has(id));
      const holder = recordIn(view.records, "turn")?.holder;
      const awaited = left.filter(({ id, isReachable }) => isReachable || id === holder).map(({ id }) => id);
      if (awaited.length === 0) return left.map(({ id }) => id);
      if (performance.now() - movedAt > PATIENCES * patienceMs)
        throw new CommandError(
          `there is no report from ${awaited.join(" and ")}. Read the output of its start`,
        );
    }
  }

  /** Notes that a removed machine knows the present passwords, for the check. @returns their settings */
  remind(knownTo: string, knows: (name: string) => boolean = () => true): Promise<string[]> {
    return this.insist(async (view) => {
      const leaked = { ...recordIn(view.records, "leaked") };
      const passwords = view.members
        .flatMap(({ report }) => Object.entries(report?.passwords ?? {}))
        .filter(([name]) => knows(name));
      for (const [name, digest] of passwords) {
        const others = (leaked[name] ?? []).filter((leak) => leak.digest !== digest);
        leaked[name] = [...others, { digest, knownTo }].slice(-LEAKS_KEPT);
      }
      return (await this.put(view, "leaked", leaked))
        ? [...new Set(passwords.map(([name]) => name))]
        : undefined;
    });
  }

  /** Repeats a step with new views until it gives a result. @throws CommandError */
  async insist<Result>(
    step: (view: View) => Result | undefined | Promise<Result | undefined>,
    patienceMs = this.pace.patienceMs,
  ): Promise<Result> {
    for (const end = performance.now() + patienceMs; ; await sleep(this.pace.lookMs)) {
      const view = await this.look();
      const result = view !== undefined && isOpen(view) ? await step(view) : undefined;
      if (result !== undefined) return result;
      const { code = "", detail = "The cluster's values are not encrypted for this machine." } =
        this.#refusal ?? {};
      if (LASTING.has(code)) throw new CommandError(detail);
      if (performance.now() > end)
        throw new CommandError(
          `this works only on a current member, and while a majority of the machines runs. ${detail}`,
        );
    }
  }
}

export function keysOf({ members }: View): Record<string, string> {
  return Object.fromEntries(members.flatMap(({ id, key }) => (key === undefined ? [] : [[id, key]])));
}

/** Whether the view has the values of the log's record. */
export function isOpen({ records, sealed }: View): boolean {
  return records.some(({ name, text }) => name === "values" && text === sealed);
}

export function isSealedToMembers(view: View): boolean {
  return isDeepStrictEqual(recordIn(view.records, "values")?.keys, keysOf(view));
}
