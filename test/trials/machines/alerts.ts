import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { deployPath } from "../deployments/images.ts";
import { runProgram } from "../system/run-program.ts";

/** Checks which of the shipped alerts would fire at a machine, if its metrics stayed as they are for ten minutes. */
export async function expectAlerts(folder: string, host: string, names: readonly string[]): Promise<void> {
  const scrape = (port: number) =>
    runProgram("nsenter", `--net=/run/netns/${host}`, "curl", "-sf", `127.0.0.1:${port}/metrics`);
  const text = `${await scrape(8091)}${await scrape(8081)}up{job="quorumbook"} 1\nup{job="quorumbook-auth"} 1\n`;
  const test = {
    interval: "1m",
    input_series: [...text.matchAll(/^((?:quorumbook_|up).*) (\S+)$/gm)].map(([, series, value]) => ({
      series,
      values: `${value}+0x10`,
    })),
    promql_expr_test: [
      {
        // A silent member also begins to lag.
        expr: 'group by (alertname) (ALERTS{alertstate="firing", alertname!="QuorumbookMemberLags"})',
        eval_time: "10m",
        exp_samples: names.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
      },
    ],
  };
  const file = join(folder, "alerts.test.json");
  writeFileSync(file, JSON.stringify({ rule_files: [deployPath("prometheus/alerts.yml")], tests: [test] }));
  await runProgram("promtool", "test", "rules", file);
}
