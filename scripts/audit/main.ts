// Asks the registry for advisories about the dependencies that ship. Many mirrors refuse that question, which fails no run.
import { runScript } from "@quorumbook/raft-store/platform";
import { exitCodes, projectRoot, runCommand } from "@quorumbook/system/command";

interface Answer {
  readonly statusCode?: number;
  readonly vulnerabilities?: Readonly<Record<string, { readonly severity: string }>>;
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

await runCommand("audit", async () => {
  // In offline mode, npm asks nobody and reports no advisory.
  const words = ["audit", "--omit=dev", "--offline=false", "--json"];
  const { stdout } = runScript("npm", words, { cwd: projectRoot });
  const { statusCode = "no valid response", vulnerabilities } = JSON.parse(String(stdout)) as Answer;
  if (vulnerabilities === undefined) {
    // .ci/run shows a step with such a line as UNCHECKED.
    say(`not checked: the registry does not answer npm audit (${statusCode}). Use one that does.`);
    return exitCodes.ok;
  }
  const found = Object.entries(vulnerabilities).map(([name, { severity }]) => `${name} (${severity})`);
  say(
    found.length === 0
      ? "No dependency has an advisory."
      : `npm audit has advisories for ${found.join(", ")}.`,
  );
  return found.length === 0 ? exitCodes.ok : exitCodes.failed;
});
