// In a cluster every machine has the feeds, and the one whose node leads runs them. So they move when a machine dies.
import type { Job, Jobs } from "@quorumbook/server-kit";
import { httpJson } from "../lib/http-json.ts";
import type { FeedsProcess } from "./feeds-process.ts";

type Feeds = Pick<FeedsProcess, "start" | "stop">;
type Start = Parameters<Feeds["start"]>;

const LOOK_EVERY_MS = 2_000;
/** A change counts after so many looks in a row. Each start costs quota, and a short stall must not cause one. */
const LOOKS = 2;

export interface Turns {
  /** The term in which this machine's node leads now, if it does. */
  readonly leadsIn: () => Promise<number | undefined>;
  /** Ends the key of whoever ran the feeds before, so that a machine which is cut off can write nothing more. */
  readonly takeOver: (...start: Start) => Promise<void>;
  readonly everyMs: number;
}

/** @param nodeUrl the HTTP address of this machine's node */
export function atLeader(feeds: Feeds, jobs: Jobs, nodeUrl: string): Feeds {
  async function leadsIn(query = ""): Promise<number | undefined> {
    const answer = await httpJson(`${nodeUrl}/api/cluster${query}`, { timeoutMs: LOOK_EVERY_MS }).catch(
      () => undefined,
    );
    if (answer?.status !== 200) return undefined;
    const { nodeId, leader, term } = answer.json as { nodeId: string; leader: string | null; term: number };
    return leader === nodeId ? term : undefined;
  }
  return inTurns(feeds, jobs, {
    everyMs: LOOK_EVERY_MS,
    leadsIn,
    async takeOver(_url, dataDir, { env }) {
      const { takeOverKeys } = await import("./end-keys.ts");
      await takeOverKeys(
        dataDir,
        env,
        async () => (await leadsIn("?consistency=linearizable")) !== undefined,
      );
    },
  });
}

/** A turn lasts for one term. Between two terms, another machine may have led unnoticed, and ended this one's key. */
export function inTurns(feeds: Feeds, jobs: Jobs, { leadsIn, takeOver, everyMs }: Turns): Feeds {
  const started: Job[] = [];
  let runsIn: number | undefined;
  let looks = 0;
  /** A change that has failed needs no second look. */
  let failed: { readonly term: number | undefined } | undefined;

  async function change(start: Start, term: number | undefined): Promise<void> {
    const [, , , say] = start;
    // This needs the database. While that is down, feeds that run must go on.
    if (term !== undefined) await takeOver(...start);
    if (runsIn !== undefined) await feeds.stop();
    runsIn = undefined;
    if (term === undefined) {
      say("feeds: this node is no longer the leader, so they move to the leader's machine");
    } else {
      await feeds.start(...start);
    }
    runsIn = term;
  }

  async function look(start: Start, signal: AbortSignal): Promise<void> {
    const term = await leadsIn();
    looks = term === runsIn ? 0 : looks + 1;
    const isRepeat = looks > 0 && failed !== undefined && failed.term === term;
    failed = undefined;
    if ((looks < LOOKS && !isRepeat) || signal.aborted) return;
    looks = 0;
    await change(start, term).catch((error: unknown) => {
      failed = { term };
      throw error;
    });
  }

  return {
    start(...start) {
      const job: Job = {
        name: "feeds",
        purpose: "run the feeds at the leader's machine",
        subject: "feeds",
        everyMs,
        retryMs: LOOKS * everyMs,
        run: (signal) => look(start, signal),
      };
      started.push(job);
      jobs.start(job);
      return Promise.resolve();
    },
    async stop() {
      await jobs.stop(started);
      await feeds.stop();
    },
  };
}
