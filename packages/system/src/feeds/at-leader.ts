// In a cluster every machine has the feeds, and the one whose node leads runs them. So they move when a machine dies.
import { setTimeout as pause } from "node:timers/promises";
import { httpJson } from "../lib/http-json.ts";
import type { FeedsProcess } from "./feeds-process.ts";

type Feeds = Pick<FeedsProcess, "start" | "stop">;
type Start = Parameters<Feeds["start"]>;

const LOOK_EVERY_MS = 2_000;
/** A change counts after so many looks in a row. Each start costs quota, and a short stall must not cause one. */
const LOOKS = 2;

export interface Turns {
  readonly leads: () => Promise<boolean>;
  /** Ends the key of whoever ran the feeds before, so that a machine which is cut off can write nothing more. */
  readonly takeOver: (...start: Start) => Promise<void>;
  readonly everyMs: number;
}

/** @param nodeUrl the HTTP address of this machine's node */
export function atLeader(feeds: Feeds, nodeUrl: string): Feeds {
  return inTurns(feeds, {
    everyMs: LOOK_EVERY_MS,
    async leads() {
      const answer = await httpJson(`${nodeUrl}/statusz`, { timeoutMs: LOOK_EVERY_MS }).catch(
        () => undefined,
      );
      return (answer?.json as { readonly role?: string } | undefined)?.role === "leader";
    },
    async takeOver(_url, dataDir, { env }) {
      const { takeOverKeys } = await import("./end-keys.ts");
      await takeOverKeys(dataDir, env);
    },
  });
}

export function inTurns(feeds: Feeds, { leads, takeOver, everyMs }: Turns): Feeds {
  const stopping = new AbortController();
  const { signal } = stopping;
  let watching: Promise<void> | undefined;
  let isRunning = false;
  let lastFailure = "";

  async function change(start: Start): Promise<void> {
    const [, , , say] = start;
    try {
      if (isRunning) {
        await feeds.stop();
        say("feeds: this node does not lead any more, so they move to the leader's machine");
      } else {
        await takeOver(...start);
        await feeds.start(...start);
      }
      isRunning = !isRunning;
      lastFailure = "";
    } catch (error) {
      const { message } = error as Error;
      if (message !== lastFailure) say(`feeds: ${message}. This is tried again`);
      lastFailure = message;
    }
  }

  async function watch(start: Start): Promise<void> {
    let looks = 0;
    while (await pause(everyMs, true, { signal }).catch(() => false)) {
      looks = (await leads()) === isRunning ? 0 : looks + 1;
      if (looks < LOOKS || signal.aborted) continue;
      looks = 0;
      await change(start);
    }
  }

  return {
    start(...start) {
      watching = watch(start);
      return Promise.resolve();
    },
    async stop() {
      stopping.abort();
      await watching;
      await feeds.stop();
    },
  };
}
