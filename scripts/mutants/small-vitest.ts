// Test files get this module for "vitest" while mutants are tried. It has vitest's own `expect` and `vi`, and runs a
// single test in a millisecond, without a process or a transform of its own.
import { format } from "node:util";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, vi } from "vitest";

export * from "vitest";

type Step = () => unknown;

interface Suite {
  readonly title: string;
  readonly hooks: Record<"beforeAll" | "afterAll" | "beforeEach" | "afterEach", Step[]>;
  readonly members: (Suite | Test)[];
}

interface Test {
  readonly title: string;
  readonly body: Step;
}

/** Hears of each test when it ends. */
export type Listener = (title: string, error: Error | undefined) => void;

const POLL_MS = 2_000;

let current = suite("");
let finishers: Step[] = [];

// These parts of vitest ask its worker for settings, or for the running test.
Object.assign(globalThis, { __vitest_worker__: { config: { fakeTimers: {} } } });
Object.assign(vi, { setConfig: () => undefined });
Object.assign(expect, { poll: (read: Step) => poll(read) });

const addTest = (title: string, body: Step): unknown => current.members.push({ title: titled(title), body });

export const test = declarer(addTest);
export const it = declarer(addTest);
export const describe = declarer((title, body) => {
  const outer = current;
  current = suite(titled(title));
  outer.members.push(current);
  body();
  current = outer;
});
export const beforeAll = (step: Step): unknown => current.hooks.beforeAll.push(step);
export const afterAll = (step: Step): unknown => current.hooks.afterAll.unshift(step);
export const beforeEach = (step: Step): unknown => current.hooks.beforeEach.push(step);
export const afterEach = (step: Step): unknown => current.hooks.afterEach.unshift(step);
export const onTestFinished = (step: Step): unknown => finishers.unshift(step);

/** @param load imports a test file afresh */
export async function collect(load: () => Promise<unknown>): Promise<Suite> {
  const root = suite("");
  current = root;
  vi.restoreAllMocks();
  vi.useRealTimers();
  await load();
  return root;
}

/**
 * Runs the wanted tests, and the hooks of their suites.
 *
 * @throws what a hook of a whole suite throws
 */
export async function run(
  suites: readonly [Suite, ...Suite[]],
  isWanted: (title: string) => boolean,
  listener: Listener,
): Promise<void> {
  const [{ hooks, members }] = suites;
  if (!titlesOf(suites[0]).some(isWanted)) return;
  try {
    for (const step of hooks.beforeAll) await step();
    for (const member of members) {
      if ("members" in member) await run([member, ...suites], isWanted, listener);
      else if (isWanted(member.title)) listener(member.title, await errorOf(member, suites));
    }
  } finally {
    for (const step of hooks.afterAll) await step();
  }
}

export function titlesOf(member: Suite | Test): string[] {
  return "members" in member ? member.members.flatMap(titlesOf) : [member.title];
}

async function errorOf({ body }: Test, suites: readonly Suite[]): Promise<Error | undefined> {
  const errors: unknown[] = [];
  finishers = [];
  try {
    for (const step of suites.toReversed().flatMap(({ hooks }) => hooks.beforeEach)) await step();
    await body();
  } catch (error) {
    errors.push(error);
  }
  for (const step of [...suites.flatMap(({ hooks }) => hooks.afterEach), ...finishers]) {
    try {
      await step();
    } catch (error) {
      errors.push(error);
    }
  }
  return errors.length === 0 ? undefined : new Error(String(errors[0]));
}

function suite(title: string): Suite {
  return { title, hooks: { beforeAll: [], afterAll: [], beforeEach: [], afterEach: [] }, members: [] };
}

/** A title names one test of its file, so a repeated title gets a number. */
function titled(title: string): string {
  const whole = `${current.title} ${title}`.trim();
  return current.members.some((member) => member.title === whole)
    ? `${whole} (${current.members.length})`
    : whole;
}

/** Makes `test` or `describe`, with the variants that this project's tests use. */
function declarer(declare: (title: string, body: Step) => unknown) {
  const bodyIn = (rest: readonly unknown[]) =>
    rest.find((each) => typeof each === "function") as (...row: unknown[]) => unknown;
  const forRows =
    (isOn: boolean, spreads: boolean) =>
    (rows: readonly unknown[]) =>
    (title: string, ...rest: unknown[]) => {
      const areLists = rows.every((row) => Array.isArray(row));
      for (const row of isOn ? rows : []) {
        const values = areLists ? (row as unknown[]) : [row];
        const shown = values.slice(0, title.match(/%[sdifjo]/g)?.length ?? 0);
        declare(format(title, ...shown), () => bodyIn(rest)(...(spreads ? values : [row])));
      }
    };
  const variant = (isOn: boolean) =>
    Object.assign((title: string, ...rest: unknown[]) => isOn && declare(title, bodyIn(rest)), {
      each: forRows(isOn, true),
      for: forRows(isOn, false),
    });
  return Object.assign(variant(true), {
    skip: variant(false),
    skipIf: (isOff: unknown) => variant(!isOff),
    runIf: (isOn: unknown) => variant(Boolean(isOn)),
  });
}

function poll(read: () => unknown, words: readonly string[] = []): unknown {
  const word = words.at(-1) ?? "";
  return new Proxy(() => undefined, {
    get: (_, next: string) => poll(read, [...words, next]),
    async apply(_, __, values) {
      for (let waitedMs = 0; ; waitedMs += 10) {
        try {
          const matchers: object = words.includes("not") ? expect(await read()).not : expect(await read());
          return Reflect.apply(Reflect.get(matchers, word), matchers, values);
        } catch (error) {
          if (waitedMs >= POLL_MS) throw error;
          await sleep(10);
        }
      }
    },
  });
}
