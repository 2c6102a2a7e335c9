import { judgeSettings, limitLookups, type PartHost, type RunningPart } from "@quorumbook/server-kit";
import { Gateway } from "./gateway.ts";
import { nodesReloader } from "./on-reload.ts";
import { readGatewaySettings } from "./settings.ts";

/** The entry point's port is taken, or not permitted. */
export class CannotListen extends Error {}

/** @throws ConfigError for a wrong setting, and CannotListen */
export async function runGateway({ env, output }: Pick<PartHost, "env" | "output">): Promise<RunningPart> {
  const log = (msg: string, level = "info"): void =>
    output.write(`${JSON.stringify({ level, time: new Date().toISOString(), name: "gateway", msg })}\n`);
  for (const { text } of judgeSettings(env)) log(text, "warn");
  limitLookups();
  const settings = readGatewaySettings(env);
  const address = `${settings.host}:${settings.port}`;
  const gateway = await Gateway.open(settings, (text) => log(text, "warn")).catch(
    (error: NodeJS.ErrnoException) => {
      if (error.code !== "EADDRINUSE" && error.code !== "EACCES") throw error;
      const advice = "stop the program on that port, or change QUORUMBOOK_GATEWAY_PORT";
      throw new CannotListen(`cannot listen on ${address} (${error.code}); ${advice}`, { cause: error });
    },
  );
  log(`listening on ${address}`);
  return {
    reload: nodesReloader(env, log, (nodes) => gateway.setNodes(nodes)),
    close(signal) {
      log(`${signal}: stopping`);
      return gateway.close();
    },
  };
}
