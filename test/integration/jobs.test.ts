// Breaks each job of one machine, and asks the node of another for its check. Both are in this process, so that the
// test can skip the minute for which a failure must last.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Finding, Jobs } from "@quorumbook/server-kit";
import { assertDenied } from "@quorumbook/test-support";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { AUTH_FAULTS, authWithAllJobs } from "../../packages/auth-server/test/job-faults.ts";
import { NODE_FAULTS, nodesWithAllJobs } from "../../packages/node-server/test/support/job-faults.ts";
import type { JobFaults } from "../../packages/server-kit/test/job-faults.ts";
import { LAUNCHER_FAULTS, launcherWithAllJobs } from "../../packages/system/test/job-faults.ts";

const HOUR_MS = 3_600_000;
const CASES = [
  { server: "The node", folder: "node-server", faults: NODE_FAULTS },
  { server: "auth-server", folder: "auth-server", faults: AUTH_FAULTS },
  { server: "The launcher", folder: "system", faults: LAUNCHER_FAULTS },
].flatMap(({ server, folder, faults }) =>
  Object.entries<JobFaults<Parts>[string]>(faults).flatMap(([file, byName]) =>
    Object.entries(byName).map(([name, fault]) => ({ server, name, fault, path: `${folder}/src/${file}` })),
  ),
);

async function startMachines() {
  const start = vi.spyOn(Jobs.prototype, "start");
  const auth = await authWithAllJobs();
  const ofAuth = start.mock.contexts.filter((jobs) => jobs instanceof Jobs).slice(0, 1);
  const [nodes, launcher] = [await nodesWithAllJobs(auth.url), await launcherWithAllJobs()];
  return { ...nodes, auth, launcher, all: [nodes.jobs, ...ofAuth, launcher.jobs] };
}

type Parts = Awaited<ReturnType<typeof startMachines>>;
let parts: Parts;
let skippedMs = 0;

beforeAll(async () => {
  const now = performance.now.bind(performance);
  performance.now = () => now() + skippedMs;
  parts = await startMachines();
});
afterEach(() => void vi.restoreAllMocks());
afterAll(async () => {
  await Promise.all([parts.launcher.jobs.stop(), parts.sick.close(), parts.other.close()]);
  await parts.auth.server.close();
  Reflect.deleteProperty(performance, "now");
});

function tellNode(states: unknown, key = parts.memberKey) {
  return parts.sick.app.inject({
    method: "POST",
    url: "/memberz/jobs",
    headers: { authorization: `Bearer ${key}` },
    body: { states },
  });
}

function watch(server: string, name: string) {
  const jobs = parts.all.find((one) => one.states()[0]?.server === server)!;
  const job = jobs.started.find((one) => one.name === name)!;
  /** Returns what the other machine says about the job an hour later. */
  return async (): Promise<string | undefined> => {
    skippedMs += HOUR_MS;
    // A failure must also outlast a run that follows at once.
    await jobs.runNow(job);
    await jobs.runNow(job);
    await tellNode(parts.launcher.jobs.states());
    const { body } = await parts.other.get("/api/cluster/check", { as: "admin" });
    return (body["findings"] as Finding[]).find(
      ({ text, isProblem }) => isProblem && text.includes(job.purpose),
    )?.text;
  };
}

it("has a case for every job that runs, and for every file that declares one", () => {
  const namesOf = (jobs: readonly { server: string; name: string }[]) =>
    jobs.map(({ server, name }) => `${server}: ${name}`).toSorted();
  expect(namesOf(CASES)).toEqual(namesOf(parts.all.flatMap((jobs) => jobs.states())));
  const cwd = join(import.meta.dirname, "../../packages");
  const declaring = globSync("*/src/**/*.ts", { cwd, exclude: ["server-kit"] }).filter((path) => {
    const text = readFileSync(join(cwd, path), "utf8");
    return /\bpurpose[:,]/.test(text) && /\beveryMs\b/.test(text);
  });
  expect(new Set(CASES.map(({ path }) => path))).toEqual(new Set(declaring));
});

it.each(CASES)(
  "$server: another machine reports $name while it is broken",
  async ({ server, name, fault }) => {
    const finding = watch(server, name);
    await expect.poll(finding).toBeUndefined();
    const made = await fault(parts);
    try {
      await expect
        .poll(finding)
        .toMatch(
          new RegExp(
            `^At node2: ${server} has been unable to .+: .*(?:broken by the test|damaged|JSON|no such table|EISDIR|Invalid time)`,
          ),
        );
      const metrics =
        server === "auth-server"
          ? (await parts.auth.server.app.inject("/metrics")).body
          : await parts.metrics.text();
      expect(metrics).toMatch(new RegExp(`_failing_seconds{task="${name}"} [1-9]`));
    } finally {
      vi.restoreAllMocks();
      if (made instanceof Object && "repair" in made && typeof made.repair === "function")
        await made.repair();
    }
    await expect.poll(finding).toBeUndefined();
  },
);

it("keeps a node's other metrics if its check throws, and counts that as a problem", async () => {
  vi.spyOn(parts.machine.book, "at", "get").mockReturnValue(Number.MAX_SAFE_INTEGER as never);
  const metrics = await parts.metrics.text();
  expect(metrics).toMatch(/^quorumbook_problems{.*kind="check-fails".*} 1$/m);
  expect(metrics).toContain("quorumbook_http_request_seconds");
});

it("asks over HTTP where the log has no connections between the nodes, as on NATS", async () => {
  const ask: unknown = Reflect.get(parts.other.log, "ask");
  Object.assign(parts.other.log, { ask: undefined });
  onTestFinished(() => void Object.assign(parts.other.log, { ask }));
  vi.spyOn(parts.place, "put").mockRejectedValue(new Error("the store is full"));
  await expect.poll(watch("The node", "signs-of-life")).toMatch(/^At node2: .*the store is full$/);
});

it("takes the launcher's report only with the members' key, and only with names that are fit for metrics", async () => {
  const [state] = parts.launcher.jobs.states();
  assertDenied((await tellNode([state], "another key")).statusCode, 401);
  expect((await tellNode([{ ...state, name: 'a"} 1' }])).statusCode).toBe(400);
});
