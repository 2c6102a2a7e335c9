// auth-server on a real machine: configuration from the environment, and a listening socket.
import { whyNotDurable } from "@quorumbook/raft-store/platform";
import {
  ConfigError,
  judgeSettings,
  limitLookups,
  type PartHost,
  type RunningPart,
} from "@quorumbook/server-kit";
import { readConfig } from "./config.ts";
import { createAuthServer } from "./serve.ts";

/** @throws ConfigError for a wrong setting */
export async function runAuth(
  { env, output, onFatal, isStopping }: PartHost,
  say = (line: string): void => output.write(line),
): Promise<RunningPart> {
  limitLookups();
  const config = readConfig(env);
  const risk = whyNotDurable(config.dataDir);
  if (risk !== undefined) throw new ConfigError("QUORUMBOOK_AUTH_DATA", risk);
  const misspelt = judgeSettings(env);
  const server = await createAuthServer({
    config: { ...config, misspelt },
    logger: { level: config.logLevel, stream: output },
    onFatal,
    awaitsSecret: env["QUORUMBOOK_IN_CLUSTER"] === "1",
    onWait(error) {
      if (isStopping?.() === true) throw error;
      say(`auth-server: waiting for the database: ${error.message}\n`);
    },
  });
  for (const { text } of misspelt) server.app.log.warn(text);
  await server.app.listen({ host: config.host, port: config.port }).catch(async (error: unknown) => {
    await server.close();
    throw error;
  });
  return {
    close(signal) {
      server.app.log.info({ signal }, "stopping");
      return server.close();
    },
  };
}
