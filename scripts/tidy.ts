// `npm run tidy`: rules that neither the compiler nor the linter checks. Each rule has canaries, samples that it must reject.
import { projectRoot, runCommand } from "@quorumbook/system/command";
import { tidy } from "./tidy/rules.ts";
import { readProject } from "./tidy/project-file.ts";

await runCommand("tidy", async () => {
  const faults = tidy(readProject(projectRoot));
  for (const { path, line, message } of faults) process.stdout.write(`${path}:${line} ${message}\n`);
  process.stdout.write(faults.length === 0 ? "tidy: no problems\n" : `tidy: ${faults.length} faults\n`);
  return faults.length === 0 ? 0 : 1;
});
