// What the test files of the page share: one system and one browser a file, an admin who is signed in, and pages that
// are closed after each test.
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { BLANK, type Watched, launchChromium, openPage, PASSWORD, signIn } from "./browser.ts";
import { type Call, callAs } from "./rest.ts";
import { type System, type SystemOptions, startSystem } from "./system.ts";

export interface Suite {
  readonly system: System;
  /** Signed in as the admin. */
  readonly admin: Page;
  /** A page of another person. */
  readonly open: (path?: string, options?: Parameters<typeof openPage>[3]) => Promise<Page>;
  /** The same, for all tests of the file. */
  readonly openForAll: Suite["open"];
  /** A request as the admin. */
  readonly call: Call;
  /** Requests as a bettor who was registered on the page. */
  readonly callAs: (username: string) => Call;
  /** A game that no other test touches. @returns its id */
  readonly newGame: (outcomes?: readonly string[], name?: string, more?: object) => Promise<number>;
  /** The errors and policy violations of all pages so far. */
  readonly faults: () => string[];
}

/** Waits until what is read is as expected; the machine may be busy with three nodes and two browsers. */
export function eventually<Value>(read: () => Value): ReturnType<typeof expect.poll<Value>> {
  return expect.poll(read, { timeout: 20_000 });
}

/** Call once at the top of a test file. */
export function startSuite(systemOptions: SystemOptions = {}): Suite {
  const watched: Watched[] = [];
  let running: { browser: Browser; system: System; admin: Page; call: Call } | undefined;
  const kept = new Set<Page>();
  let games = 0;

  const now = () => {
    if (!running) throw new Error("the suite is used before it has started");
    return running;
  };
  const open: Suite["open"] = async (path = "/", options = {}) => {
    const opened = await openPage(now().browser, now().system, path, options);
    watched.push(opened);
    return opened.page;
  };

  beforeAll(async () => {
    // First, so that a machine without Chromium says so at once.
    const browser = await launchChromium();
    try {
      const system = await startSystem(systemOptions);
      const first = await openPage(browser, system, BLANK);
      running = { browser, system, admin: first.page, call: callAs(system.origin, system.admin) };
      watched.push(first);
      await signIn(first.page, system.admin.username, system.admin.password);
    } catch (error) {
      await browser.close();
      throw error;
    }
  });
  // Close the pages of a finished test, or they keep listening.
  afterEach(async () => {
    const others = watched
      .map(({ page }) => page)
      .filter((page) => page !== running?.admin && !kept.has(page) && !page.isClosed());
    await Promise.all(others.map((page) => page.context().close()));
  });
  afterAll(async () => {
    await running?.browser.close();
    await running?.system.stop();
  });

  return {
    get system() {
      return now().system;
    },
    get admin() {
      return now().admin;
    },
    open,
    openForAll: async (path, options) => {
      const page = await open(path, options);
      kept.add(page);
      return page;
    },
    call: (...request) => now().call(...request),
    callAs: (username) => callAs(now().system.origin, { username, password: PASSWORD }),
    newGame: async (outcomes = ["Home", "Draw", "Away"], question = `Match ${++games}`, more = {}) => {
      const pricing = { virtualStake: 50_000, margin: 50_000, commissionBp: 600 };
      const game = { question, category: "real", outcomes, pricing, ...more };
      return (await now().call<{ id: number }>("POST", "/api/games", game)).id;
    },
    faults: () => watched.flatMap(({ faults }) => faults),
  };
}
