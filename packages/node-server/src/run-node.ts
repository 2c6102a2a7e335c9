// The game node on a real machine: configuration from the environment, a replicated log on disk, and the machine's clock.
import { whyNotDurable } from "@quorumbook/raft-store/platform";
import {
  ConfigError,
  judgeSettings,
  limitLookups,
  reserveLogThreads,
  type PartHost,
  type RunningPart,
  waitForClock,
} from "@quorumbook/server-kit";
import pino from "pino";
import { probedWhile } from "./app/load-progress.ts";
import { startReloading } from "./assembly/start-reloading.ts";
import { readConfig, readRaftTls } from "./config.ts";
import { createGameNode } from "./game-node.ts";
import { keepTicksFast } from "./keep-ticks-fast.ts";
import { SteadyClock } from "./machine/steady-clock.ts";
import { readRestoreNote } from "./replication/book/restore-note.ts";
import { takeLastSnapshot } from "./replication/log/last-snapshot.ts";
import { openLog } from "./replication/log/open-log.ts";
import { rotatedSecrets } from "./security/rotated-secrets.ts";
import { chooseSockets } from "./uws/choose-sockets.ts";

// The launcher checks new settings with it before it restarts a node.
export { readConfig };

/** @throws ConfigError for a wrong setting, and RaftError for data that cannot be used */
export async function runNode({ env, output, onFatal }: PartHost): Promise<RunningPart> {
  keepTicksFast();
  reserveLogThreads();
  limitLookups();
  const rotated = rotatedSecrets(env);
  const config = readConfig({ ...env, ...rotated });
  const risk = whyNotDurable(config.dataDir);
  if (risk !== undefined) throw new ConfigError("QUORUMBOOK_NODE_DATA", risk);
  const { uws, sockets, why } = chooseSockets(config.sockets);
  const logger = pino({ level: config.logLevel, base: { node: config.nodeId, pid: process.pid } }, output);
  const warn = (message: string): void => logger.warn(message);
  const misspelt = judgeSettings(env);
  for (const { text } of misspelt) warn(text);

  // On NATS the servers stamp the entries, so this machine's clock does not matter.
  if (config.nats === undefined) await waitForClock({ ...config, say: warn });

  const clock = config.nats === undefined ? new SteadyClock() : undefined;
  let tls = config.raftTls;
  const node = await createGameNode({
    ...config,
    uws,
    restoreNote: await readRestoreNote(config.dataDir, warn),
    peerUrls: new Map([...config.peerUrls].filter(([nodeId]) => nodeId !== config.nodeId)),
    logger,
    ownMachine: {
      dataDir: config.dataDir,
      clock,
      misspelt,
      isInCluster: env["QUORUMBOOK_IN_CLUSTER"] === "1",
      isPlayground: env["QUORUMBOOK_PLAYGROUND"] === "1",
      page: config.ownPage && { url: config.ownPage, caddyHost: config.caddyHost },
      certificates: () => (tls ? [tls.cert, tls.ca] : []),
    },
    openLog: (machine, answer) =>
      probedWhile(
        openLog(
          {
            ...config,
            answer,
            wallClock: clock?.now,
            onWarning: warn,
            onEvent: (facts, message) => logger.info(facts, message),
          },
          machine,
        ),
        machine,
        config.host,
        config.httpPort,
      ),
    onFatal,
  });
  const port = await node.listen(config.host, config.httpPort);
  logger.info({ host: config.host, port, sockets, why }, "the node listens");
  const reload = startReloading(node.services.jobs, {
    env,
    tls: {
      initial: config.raftTls,
      read: () => readRaftTls(env),
      apply(files) {
        if (files === undefined) return;
        node.log.reloadTls?.(files);
        tls = files;
      },
    },
    secrets: {
      initial: rotated,
      read: () => rotatedSecrets(env),
      apply(secrets) {
        const renewed = readConfig({ ...env, ...secrets });
        if (renewed.clusterSecret !== undefined) node.log.replaceSecret?.(renewed.clusterSecret);
        node.replaceKeys(renewed);
      },
    },
    say: (message) => logger.info(message),
  });
  return {
    reload,
    async close(signal) {
      logger.info({ signal }, "the node stops");
      // The node still serves meanwhile.
      await takeLastSnapshot(node.services, warn);
      await node.close();
      logger.info("the node has stopped");
    },
  };
}
