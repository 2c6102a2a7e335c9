import { CommandError } from "../lib/command-error.ts";
import { runCommand } from "../lib/run-command.ts";
import { isSystemError } from "../launcher/process-identity.ts";
import { onReload } from "./on-reload.ts";
import { Gateway } from "./gateway.ts";
import { GATEWAY_HELP, readGatewaySettings } from "./settings.ts";

// The entry point as a process. SIGHUP reloads the list of nodes; SIGTERM stops it.
await runCommand("gateway", async () => {
  if (process.argv.some((word) => word === "--help" || word === "-h")) {
    process.stdout.write(GATEWAY_HELP);
    return 0;
  }
  const settings = readGatewaySettings(process.env);
  const gateway = await open(settings);
  log(`listening on ${settings.host}:${settings.port}`);
  onReload(process.env, log, (nodes) => gateway.setNodes(nodes));
  const signal = await new Promise<string>((resolve) => {
    for (const name of ["SIGINT", "SIGTERM"] as const) process.on(name, resolve);
  });
  log(`${signal}: stopping`);
  await gateway.close();
  return 0;
});

async function open(settings: ReturnType<typeof readGatewaySettings>): Promise<Gateway> {
  try {
    return await Gateway.open(settings, log);
  } catch (error) {
    if (!isSystemError(error, "EADDRINUSE", "EACCES")) throw error;
    throw new CommandError(
      `cannot listen on ${settings.host}:${settings.port} (${error.code}); stop the program on that port, or change QUORUMBOOK_GATEWAY_PORT`,
      1,
      {
        cause: error,
      },
    );
  }
}

function log(msg: string): void {
  process.stdout.write(
    `${JSON.stringify({ level: "info", time: new Date().toISOString(), name: "gateway", msg })}\n`,
  );
}
