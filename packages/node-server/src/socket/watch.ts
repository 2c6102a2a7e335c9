// Live views: bets for admins, and figures of the cluster for operators. They are not replayed.
import type { BetView } from "@quorumbook/betting-core";
import { messageText } from "../contract/message-text.ts";
import { ProblemError } from "../contract/problem-codes.ts";
import type { WatchMessage } from "./socket-messages.ts";
import type { Role } from "../security/identity.ts";
import { betsTakenText } from "./messages.ts";
import type { Outbox } from "./outbox.ts";
import type { PersonalStream } from "./personal-stream.ts";

/** One message has at most this many bets, which is more than a person can read before the next. */
const BETS_MAX = 20;
/** One message has at most this many ended bets. Older ones are dropped. */
const ENDED_MAX = 40;

const MAY_WATCH = {
  bets: new Set<Role>(["trader", "admin"]),
  cluster: new Set<Role>(["operator", "admin"]),
} as const;

export class Watch {
  readonly #outbox: Outbox;
  readonly #personal: PersonalStream;
  #wanted: Omit<WatchMessage, "type"> = {};
  #taken: BetView[] = [];
  /** Bets since the last message that had no room in it. */
  #left = 0;
  /** The bets that were voided or sold since the last message. */
  #ended: Pick<BetView, "id" | "status">[] = [];

  constructor(outbox: Outbox, personal: PersonalStream) {
    this.#outbox = outbox;
    this.#personal = personal;
  }

  /**
   * Replaces the previous watch.
   *
   * @throws ProblemError `forbidden` if the role does not allow it
   */
  begin({ bets, cluster }: WatchMessage): void {
    if (bets !== undefined && !this.#mayWatch("bets")) throw forbidden("bets");
    if (cluster === true && !this.#mayWatch("cluster")) throw forbidden("cluster");
    this.#wanted = {
      ...(bets === undefined ? {} : { bets }),
      ...(cluster === true ? { cluster } : {}),
    };
    this.#taken = [];
    this.#left = 0;
    this.#outbox.send(messageText({ type: "watching", ...this.#wanted }));
  }

  get wantsBets(): boolean {
    return this.#wanted.bets !== undefined;
  }

  get wantsCluster(): boolean {
    return this.#wanted.cluster === true;
  }

  /** Keeps a new bet for the next message, if it matches the filter. */
  take(bet: BetView): void {
    if (!this.#isWatched(bet)) return;
    this.#taken.push(bet);
    if (this.#taken.length <= BETS_MAX) return;
    this.#taken.shift();
    this.#left += 1;
  }

  /** Keeps a voided or sold bet for the next message, if it matches the filter. */
  end(bet: BetView): void {
    if (!this.#isWatched(bet)) return;
    this.#ended.push({ id: bet.id, status: bet.status });
    if (this.#ended.length > ENDED_MAX) this.#ended.shift();
  }

  /** Sends the bets since the last message. While the token is expired, new bets are dropped and ended ones wait. */
  tellBets(index: number): void {
    const [taken, left] = [this.#taken, this.#left];
    this.#taken = [];
    this.#left = 0;
    if ((taken.length === 0 && this.#ended.length === 0) || !this.#mayWatch("bets")) return;
    this.#outbox.send(betsTakenText(index, taken, left, this.#ended));
    this.#ended = [];
  }

  tellCluster(text: string): void {
    if (this.#mayWatch("cluster")) this.#outbox.send(text);
  }

  #isWatched(bet: BetView): boolean {
    const { bets } = this.#wanted;
    if (bets === undefined || bet.stake < (bets.minStake ?? 0)) return false;
    return bets.userId === undefined || bets.userId === bet.userId;
  }

  #mayWatch(what: keyof typeof MAY_WATCH): boolean {
    const { identity } = this.#personal;
    return identity !== undefined && identity.scope !== "cashier" && MAY_WATCH[what].has(identity.role);
  }
}

function forbidden(what: string): ProblemError {
  return new ProblemError({ code: "forbidden", detail: `This connection may not watch ${what}.` });
}
