// What the test files of the page share: one system and one browser a file, and an admin who is signed in. No test
// builds on another: each passes alone, and no page outlives its test. One that needs an empty book stands first.
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { BLANK, type Watched, launchChromium, openPage, PASSWORD, signIn } from "./browser.ts";
import { describePage } from "./describe-page.ts";
import { type Call, callAs } from "./rest.ts";
import { type System, type SystemOptions, startSystem } from "./system.ts";

export interface Suite {
  readonly system: System;
  /** Signed in as the admin. */
  readonly admin: Page;
  /** A page of another person. */
  readonly open: (path?: string, options?: Parameters<typeof openPage>[3]) => Promise<Page>;
  /** A request as the admin. */
  readonly call: Call;
  /** Requests as a bettor who was registered on the page. */
  readonly callAs: (username: string) => Call;
  /** A game that no other test touches. @returns its id */
  readonly newGame: (outcomes?: readonly string[], name?: string, more?: object) => Promise<number>;
}

/** Call once at the top of a test file. */
export function startSuite(systemOptions: SystemOptions = {}): Suite {
  const watched: Watched[] = [];
  let running: { browser: Browser; system: System; admin: Page; call: Call } | undefined;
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
  afterEach(async ({ task }) => {
    if (task.result?.state === "fail")
      for (const { page } of watched)
        if (!page.isClosed() && !page.url().endsWith(BLANK)) process.stderr.write(await describePage(page));
    const faults = watched.flatMap((one) => one.faults.splice(0));
    const others = watched.splice(1);
    await Promise.all(others.map(({ page }) => page.context().close()));
    await now().admin.unrouteAll({ behavior: "ignoreErrors" });
    await now().admin.goto(BLANK);
    expect(faults, "a page threw, broke its content policy or contacted another origin").toEqual([]);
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
    call: (...request) => now().call(...request),
    callAs: (username) => callAs(now().system.origin, { username, password: PASSWORD }),
    newGame: async (outcomes = ["Home", "Draw", "Away"], question = `Match ${++games}`, more = {}) => {
      const pricing = { virtualStake: 50_000, margin: 50_000, commissionBp: 600 };
      const game = { question, category: "real", outcomes, pricing, ...more };
      return (await now().call<{ id: number }>("POST", "/api/games", game)).id;
    },
  };
}

/** A part of one long test, such as a season. A failure names the step. */
export async function step(title: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (error instanceof Error) error.message += `\nIn the step: ${title}`;
    throw error;
  }
}
