import { Jobs } from "@quorumbook/server-kit";
import { onTestFinished } from "vitest";

/** Its jobs end with the test. */
export function testJobs(warnings: string[] = []): Jobs {
  const jobs = new Jobs("The node", (warning) => warnings.push(warning));
  onTestFinished(() => void jobs.stop());
  return jobs;
}
