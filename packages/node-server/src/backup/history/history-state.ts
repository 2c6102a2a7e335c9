// What a node knows about its own history: where it ends, its `Book-Id`, and any alarm.
//
// An alarm and an accepted loss are each stored twice. The book's record reaches every node. The node's file is there before
// the log is replayed, and also where nothing may be logged.
import { join } from "node:path";
import { SYSTEM } from "@quorumbook/betting-core";
import { comparePosition, historyOf, type LoggedHistory } from "@quorumbook/betting-core/internal";
import { readDisposable, writeDurably } from "@quorumbook/raft-store/platform";
import type { HistoryAlarm } from "../../features/cluster/schemas.ts";
import type { BettingStateMachine } from "../../replication/book/betting-state-machine.ts";
import { watchBookId } from "../../replication/book/book-id.ts";
import { REQUEST_WAIT_MS } from "../../replication/log/deadline.ts";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";

const FILE = "history.json";
const RECORD = "history";

/** An operator has given up entries, so the book continues under a new id. */
export interface AcceptedLoss {
  /** The id that follows from the log. A restore or a recovery changes it, which makes this obsolete. */
  readonly logId: string;
  readonly from: string;
  readonly bookId: string;
  /** The book's index at that moment. */
  readonly index: number;
  readonly completeUntil: number;
}

interface Stored {
  readonly alarm?: HistoryAlarm | undefined;
  readonly accepted?: AcceptedLoss | undefined;
}

export interface HistoryStateOptions {
  readonly machine: BettingStateMachine;
  readonly log: ReplicatedLog;
  readonly clusterId: string;
  readonly dataDir: string | undefined;
  readonly onWarning: (message: string) => void;
}

export class HistoryState {
  readonly #options: HistoryStateOptions;
  readonly #logId: () => string | undefined;
  #history: LoggedHistory = { index: 0, leaderships: [] };
  #index = 0;
  #local: Stored;
  #logged: Stored = {};
  #recordIndex = 0;
  #saving = Promise.resolve();

  constructor(options: HistoryStateOptions) {
    const { machine, log, clusterId, dataDir } = options;
    this.#options = options;
    this.#logId = watchBookId(clusterId, log);
    // The log and the backup have the same facts, so a corrupt file stops no start.
    this.#local = (dataDir === undefined ? undefined : readDisposable<Stored>(join(dataDir, FILE))) ?? {};
    this.#readBook();
    machine.listen({
      onApplied: ({ index, command: { type } }) => {
        this.#index = index;
        if (type === "beginLeadership" || type === "nameBook" || type === "putRecord") this.#readBook();
      },
      onRestored: () => this.#readBook(),
    });
  }

  /** Unlike the book's own, it does not go back while a halted node rebuilds the book. */
  get history(): LoggedHistory {
    if (this.#options.machine.book.index > this.#index) this.#readBook();
    if (this.#history.index !== this.#index) this.#history = { ...this.#history, index: this.#index };
    return this.#history;
  }

  get bookId(): string | undefined {
    return this.accepted?.bookId ?? this.#logId();
  }

  get accepted(): AcceptedLoss | undefined {
    const { accepted } = this.#local;
    return accepted !== undefined && accepted.logId === this.#logId() ? accepted : undefined;
  }

  get alarm(): HistoryAlarm | undefined {
    return this.current(this.#logged.alarm) ?? this.current(this.#local.alarm);
  }

  get isAlarmLogged(): boolean {
    return this.current(this.#logged.alarm) !== undefined;
  }

  /** What an alarm means by now. It ends with the book's id, or when the missing entries are back. */
  current(alarm: HistoryAlarm | undefined): HistoryAlarm | undefined {
    if (alarm === undefined || alarm.bookId !== this.bookId) return undefined;
    if (alarm.last !== undefined && comparePosition(this.history, alarm.last).is === "contained")
      return undefined;
    // A leader that could not reach the storage has served meanwhile.
    const hasMovedOn = alarm.kind === "behind" && alarm.last !== undefined && this.#index > alarm.index;
    return hasMovedOn ? { ...alarm, kind: "forked" } : alarm;
  }

  /** The alarm counts at once. The promise waits for the disk. */
  raise(alarm: HistoryAlarm): Promise<void> {
    return this.#save({ alarm });
  }

  logAlarm(alarm: HistoryAlarm): Promise<void> {
    return this.#log({ accepted: this.accepted, alarm });
  }

  logAcceptance(loss: Omit<AcceptedLoss, "logId" | "index">): Promise<void> {
    return this.#log({ accepted: { ...loss, logId: this.#logId() ?? "", index: this.#index } });
  }

  async #log(record: Stored): Promise<void> {
    const { log, clusterId: cluster } = this.#options;
    const write = { cluster, name: RECORD, ifIndex: this.#recordIndex, text: JSON.stringify(record) };
    await log.submit({ type: "putRecord", actor: SYSTEM, ...write }, REQUEST_WAIT_MS);
    if (JSON.stringify(this.#logged) !== write.text)
      throw new Error("the book has refused the record of its history");
  }

  #readBook(): void {
    const { machine, clusterId } = this.#options;
    this.#history = historyOf(machine.book);
    this.#index = this.#history.index;
    const record = machine.book
      .clusterRecords()
      .find(({ cluster, name }) => cluster === clusterId && name === RECORD);
    this.#logged = record === undefined ? {} : (JSON.parse(record.text) as Stored);
    this.#recordIndex = record?.index ?? 0;
    const { accepted } = this.#logged;
    if (accepted !== undefined && accepted.index > (this.#local.accepted?.index ?? -1))
      void this.#save({ accepted });
    const last = this.#local.alarm?.last;
    if (last !== undefined && comparePosition(this.#history, last).is === "contained")
      void this.#save({ alarm: undefined });
  }

  #save(change: Stored): Promise<void> {
    const { dataDir, onWarning } = this.#options;
    this.#local = { ...this.#local, ...change };
    if (dataDir === undefined) return this.#saving;
    return (this.#saving = this.#saving
      .then(() => writeDurably(join(dataDir, FILE), JSON.stringify(this.#local)))
      .catch(({ message }: Error) => onWarning(`cannot write ${FILE}: ${message}`)));
  }
}
