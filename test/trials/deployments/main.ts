import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError, exitCodes, readOptions } from "@quorumbook/system/command";
import { runTrial } from "@quorumbook/test-support/trial";
import { isInside, onStopRequest, runInside, whyNoNamespaces } from "../chaos/enclosure.ts";
import { runProgram } from "../system/run-program.ts";
import { tryCompose } from "./compose.ts";
import { tryContainer } from "./container.ts";
import { tryDownload } from "./download.ts";
import { buildImageRoot } from "./image-root.ts";
import { deployPath, IMAGE_ROOT } from "./images.ts";
import { tryKubernetes } from "./kubernetes.ts";
import { tryNats } from "./nats.ts";
import { Site } from "./site.ts";
import { tryStatefulSet } from "./stateful-set.ts";
import { trySystemd } from "./systemd.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const DEPLOYMENTS = [
  { name: "container", network: "172.30.1", run: tryContainer, needsImage: true },
  { name: "statefulset", network: "10.244.0", run: tryStatefulSet, needsImage: true },
  { name: "compose", network: "172.30.0", run: tryCompose },
  { name: "kubernetes", network: "100.64.0", run: tryKubernetes },
  { name: "systemd", network: "10.0.0", run: trySystemd },
  { name: "nats", network: "10.0.1", run: tryNats },
  { name: "prometheus", network: "10.0.2", run: tryPrometheus },
  { name: "download", network: "10.0.3", run: tryDownload },
];

const HELP = `Starts what the files in deploy/ describe, in Linux namespaces, and uses it.

  npm run trial -- deployments
  npm run trial -- deployments --only NAME    ${DEPLOYMENTS.map(({ name }) => name).join(", ")}

Needs root, and Debian's bubblewrap, caddy, gettext-base, iproute2, mariadb-server, mmdebstrap, nats-server, nginx, openssl,
prometheus and systemd.
${EXIT_HELP}
`;

const FOLDER = "QUORUMBOOK_DEPLOYMENTS_FOLDER";
const say = (line: string) => process.stderr.write(`deployments: ${line}\n`);

await runTrial("deployments", async () => {
  const argv = process.argv.slice(2);
  const options = readOptions(argv, ["only"], []);
  if (options.has("help")) {
    process.stdout.write(HELP);
    return exitCodes.ok;
  }
  const chosen = DEPLOYMENTS.filter(({ name }) => name === (options.get("only") ?? name));
  if (chosen.length === 0)
    throw new CommandError(`there is no deployment "${options.get("only")}"; see --help`);
  const folder = process.env[FOLDER];
  return isInside(process.env) && folder !== undefined ? tryAll(chosen, folder) : enclose(chosen, argv);
});

async function enclose(chosen: typeof DEPLOYMENTS, argv: readonly string[]): Promise<number> {
  const obstacle = whyNoNamespaces();
  if (obstacle !== undefined) throw new CommandError(obstacle);
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-deployments-"));
  if (chosen.some(({ needsImage }) => needsImage)) {
    say("installing a minimal Debian with the image's packages …");
    await buildImageRoot(join(folder, IMAGE_ROOT));
  }
  const code = await runInside(import.meta.filename, argv, { ...process.env, [FOLDER]: folder });
  if (code === exitCodes.ok) rmSync(folder, { recursive: true });
  else say(`the logs are in ${folder}`);
  return code;
}

async function tryAll(chosen: typeof DEPLOYMENTS, folder: string): Promise<number> {
  process.umask(0o022);
  // `ip netns` keeps its names in /run, which must not be the machine's.
  await runProgram("mount", "--no-mtab", "-t", "tmpfs", "tmpfs", "/run");
  await runProgram("ip", "link", "set", "lo", "up");
  const stay = onStopRequest(() => process.exit(exitCodes.failed));
  try {
    for (const { name, network, run } of chosen) {
      const began = performance.now();
      const site = await Site.open(folder, name, network);
      try {
        await run(site);
      } finally {
        await site.close();
      }
      say(`${name} works (${((performance.now() - began) / 1000).toFixed(1)} s)`);
    }
    return exitCodes.ok;
  } finally {
    stay();
  }
}

async function tryPrometheus(site: Site): Promise<void> {
  for (const config of ["docker/prometheus.yml", "prometheus/prometheus.yml", "prometheus/machine.yml"]) {
    const mounts = [
      { from: deployPath(config), to: "/etc/prometheus/prometheus.yml", readOnly: true },
      { from: deployPath("prometheus/alerts.yml"), to: "/etc/prometheus/alerts.yml", readOnly: true },
    ];
    await site.run({
      command: ["promtool", "check", "config", "/etc/prometheus/prometheus.yml"],
      uid: 0,
      env: {},
      mounts,
    });
  }
  for (const file of ["alerts.test.yml", "faults.test.yml"])
    await runProgram("promtool", "test", "rules", join(import.meta.dirname, file));
}
