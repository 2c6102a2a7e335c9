import { join } from "node:path";
import { onReload } from "../gateway/on-reload.ts";
import { readGatewaySettings } from "../gateway/settings.ts";
import { runCommand } from "../lib/run-command.ts";
import { Nginx } from "./nginx.ts";

// Runs nginx with the settings and signals of the built-in gateway. Exits when nginx does.
await runCommand("nginx", async () => {
  // Handle signals first, so that a signal during the start leaves no nginx behind.
  const told = new Promise<boolean>((resolve) => {
    for (const name of ["SIGINT", "SIGTERM"] as const) process.on(name, () => resolve(true));
  });
  const folder = process.env["QUORUMBOOK_GATEWAY_DATA"];
  const nginx = await Nginx.open(
    readGatewaySettings(process.env),
    process.env["PATH"] ?? "",
    folder === undefined ? undefined : join(folder, "nginx.json"),
  );
  onReload(process.env, log, (nodes) => nginx.setNodes(nodes));
  const asked = await Promise.race([told, nginx.ended().then(() => false)]);
  await nginx.close();
  return asked ? 0 : 1;
});

function log(msg: string): void {
  process.stdout.write(
    `${JSON.stringify({ level: "info", time: new Date().toISOString(), name: "nginx", msg })}\n`,
  );
}
