import { ConfigError } from "@quorumbook/server-kit";
import { type GatewaySettings, readGatewaySettings } from "./settings.ts";

/** Reloads the list of nodes at SIGHUP. */
export function onReload(...words: Parameters<typeof nodesReloader>): void {
  process.on("SIGHUP", nodesReloader(...words));
}

/** Returns a function that reloads the list of nodes. An invalid list is logged, and the old one stays. */
export function nodesReloader(
  env: Readonly<Record<string, string | undefined>>,
  log: (msg: string, level?: "warn") => void,
  take: (nodes: GatewaySettings["nodes"]) => Promise<void>,
): () => void {
  const reload = async (): Promise<void> => {
    try {
      const { nodes } = readGatewaySettings(env);
      await take(nodes);
      log(`nodes: ${nodes.map(({ host, port }) => `${host}:${port}`).join(", ")}`);
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      log(`keeping the old list of nodes: ${error.message}`, "warn");
    }
  };
  return () => void reload();
}
