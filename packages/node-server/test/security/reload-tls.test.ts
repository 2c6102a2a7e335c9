// @module-tag feature
import { expect, it } from "vitest";
import { startReloading } from "../../src/assembly/start-reloading.ts";
import { testJobs } from "../support/test-jobs.ts";

it("applies changed TLS files once, and survives files that cannot be used", async () => {
  const warnings: string[] = [];
  const applied: string[] = [];
  let onDisk = "old";
  const apply = ({ cert }: { cert: string }): void => {
    if (cert === "half") throw new Error("the key does not match");
    applied.push(cert);
  };
  const reload = startReloading(testJobs(warnings), {
    env: {},
    tls: { initial: { cert: onDisk }, read: () => ({ cert: onDisk }), apply },
    secrets: { initial: {}, read: () => ({}), apply: () => expect.unreachable() },
    say: () => undefined,
  });
  for (onDisk of ["old", "half", "new", "new"]) {
    reload();
    await Promise.resolve();
  }
  expect(applied).toEqual(["new"]);
  expect(warnings).toEqual([expect.stringContaining("the key does not match")]);
});
