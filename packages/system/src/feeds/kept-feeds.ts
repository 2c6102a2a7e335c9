// Keeps the feeds as they are wanted: those of QUORUMBOOK_FEEDS, or else those that are chosen on the page. They rest
// while their account is blocked, and get a new key once it is enabled again. A key that somebody has revoked is
// not renewed, because that is how an admin stops a feed that sends wrong results.
import type { FeedsChoice, FeedsOrders, Job, Jobs } from "@quorumbook/server-kit";
import type { FeedsProcess } from "./feeds-process.ts";
import { discardKey, storedKeyIn } from "./stored-key.ts";

type Feeds = Pick<FeedsProcess, "start" | "stop">;
type Start = Parameters<Feeds["start"]>;

const LOOK_EVERY_MS = 5_000;

export interface FeedParts {
  readonly hasSetting: boolean;
  /** Another machine can change the choice, and nobody tells this one. */
  readonly isShared: boolean;
  /** Undefined if auth-server does not answer. The check reports that by itself. */
  readonly readOrders: (key: string) => Promise<FeedsOrders | undefined>;
  /** In a cluster, these wait until the machine leads. Only then do they renew their key. */
  readonly feedsOf: (choice: FeedsChoice | undefined) => Promise<Feeds>;
  readonly retire: (
    url: string,
    key: string,
    names: readonly string[],
    hasMoney: boolean,
  ) => Promise<boolean>;
}

export class KeptFeeds {
  readonly #parts: FeedParts;
  readonly #jobs: Jobs;
  #job: Job | undefined;
  #feeds: Feeds | undefined;
  /** What was last put into effect. */
  #state: string | undefined;
  #hasMoney: boolean | undefined;
  /** No report of a stopped feed is left. */
  #isTidy = false;
  /** Nothing is wanted, so only `look` can bring news. */
  #isIdle = false;
  #looks = 0;

  constructor(parts: FeedParts, jobs: Jobs) {
    this.#parts = parts;
    this.#jobs = jobs;
  }

  /** @throws CommandError if the feeds of the setting cannot start */
  async start(...start: Start): Promise<void> {
    const { hasSetting, isShared } = this.#parts;
    if (hasSetting) await this.#follow(start);
    this.#job = {
      name: "wanted-feeds",
      purpose: "start and stop the feeds",
      subject: "feeds",
      everyMs: LOOK_EVERY_MS,
      isDue: () => isShared || !this.#isIdle,
      run: (signal) => this.#follow(start, signal),
    };
    this.#jobs.start(this.#job);
    if (!hasSetting) this.look();
  }

  /** The choice may have changed. */
  look(): void {
    this.#isIdle = false;
    this.#looks += 1;
    if (this.#job !== undefined) void this.#jobs.runNow(this.#job);
  }

  async stop(): Promise<void> {
    await this.#jobs.stop(this.#job === undefined ? [] : [this.#job]);
    await this.#feeds?.stop();
  }

  async #follow(start: Start, signal?: AbortSignal): Promise<void> {
    const { hasSetting, readOrders, feedsOf, retire } = this.#parts;
    const [url, dataDir, , say] = start;
    const [key, looks] = [storedKeyIn(dataDir), this.#looks];
    const orders = await readOrders(key);
    // Without news, what runs goes on. The feeds of the setting need none to begin.
    if (signal?.aborted === true || (orders === undefined && (this.#state !== undefined || !hasSetting)))
      return;
    const { chosen = [], stopped = [], keys = {}, isBlocked = false, admin = null } = orders ?? {};
    this.#hasMoney = orders?.hasRealMoney ?? this.#hasMoney;
    const hasMoney = this.#hasMoney === true;
    if (!hasSetting && chosen.length > 0 && this.#hasMoney === undefined) return;
    const choice = hasSetting ? undefined : { chosen: hasMoney ? [] : chosen, keys };
    const isWanted = choice === undefined || choice.chosen.length > 0;
    const state = JSON.stringify([choice, isBlocked, orders?.isStopped === true && key === ""]);
    // A machine that has just become the leader may have replaced the key meanwhile.
    const isSameKey = () => storedKeyIn(dataDir) === key;
    const needsKey = () => orders?.keyEnd === "blocked" && !isBlocked && isSameKey();
    if (state !== this.#state || needsKey()) {
      await this.#feeds?.stop();
      [this.#feeds, this.#state, this.#isTidy] = [undefined, undefined, false];
      // After a restore, no file names the blocked account, and a start would create a second one.
      if (needsKey() || (isBlocked && key === "")) discardKey(dataDir, admin);
      if (!hasSetting && hasMoney && chosen.length > 0)
        say(`feeds: the book takes real money, so these do not run: ${chosen.join(" ")}`);
      if (isWanted && isBlocked)
        say(`feeds: they rest until their account ${admin} is an enabled admin again`);
      if (isWanted && !isBlocked) {
        this.#feeds = await feedsOf(choice);
        await this.#feeds.start(...start);
      }
      this.#state = state;
    }
    const own = storedKeyIn(dataDir);
    const hasKey = own !== "" && !isBlocked && !(orders?.keyEnd === "revoked" && own === key);
    const retired = async (names: readonly string[], isForMoney: boolean): Promise<boolean> =>
      names.length === 0 || (hasKey && (await retire(url, own, names, isForMoney)));
    const overruled = hasSetting || hasMoney ? chosen : [];
    this.#isTidy ||=
      orders !== undefined && (await retired(stopped, false)) && (await retired(overruled, hasMoney));
    this.#isIdle = looks === this.#looks && !isWanted && (this.#isTidy || own === "");
  }
}
