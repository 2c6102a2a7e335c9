// A drill on a temporary book, in which it causes the faults itself.
import { randomBytes, randomInt } from "node:crypto";
import { QuorumbookClient } from "@quorumbook/client";
import { allPorts, HOST, portIsFree, portsFrom } from "../../config/ports.ts";
import { DEFAULT_NODES, readSettings } from "../../config/settings.ts";
import { prepareTemporaryBook, temporaryEnv } from "../../demo/temporary-book.ts";
import { CommandError } from "../../lib/command-error.ts";
import { warningsTo } from "../../logs/warnings.ts";
import { programs } from "../../processes/programs.ts";
import { injectFaults } from "./inject-faults.ts";
import { type DrillReport, runDrill } from "./run-drill.ts";
import { type Terminal, unlessAborted } from "./terminal.ts";

/** Below the ephemeral ports, which an outgoing connection could take while a node is down. */
const PORTS = { first: 10_000, blocks: 120, blockSize: 32 };

/** Leaves no process behind. @returns undefined if it was interrupted */
export async function localDrill(
  dataDir: string,
  given: NodeJS.ProcessEnv,
  terminal: Terminal,
): Promise<DrillReport | undefined> {
  const { stop } = terminal;
  const print = (line: string): void => void (stop.aborted || terminal.print(line));
  const password = randomBytes(16).toString("base64url");
  const port = await freeEntryPort(Number(given["PORT"]));
  const env = {
    ...temporaryEnv(given),
    PORT: String(port),
    QUORUMBOOK_DATA: dataDir,
    QUORUMBOOK_ADMIN: `admin:${password}`,
  };
  const { supervisor, folder } = await prepareTemporaryBook(readSettings(env), env, programs, {
    print,
    logged: warningsTo(print),
  });
  const url = `http://${HOST}:${port}`;
  const drill = async (): Promise<DrillReport> => {
    stop.throwIfAborted();
    print(`Starting a temporary book of three nodes at ${url} …`);
    await supervisor.start(stop);
    const admin = new QuorumbookClient({ url });
    const problem = await admin.login("admin", password);
    if (problem !== null) throw new CommandError(`the drill cannot sign in: ${problem.detail}`);
    return await runDrill({
      url,
      admin: admin.commands,
      print,
      faults: injectFaults(supervisor, print, stop),
    });
  };
  try {
    return await unlessAborted(drill(), stop);
  } finally {
    await supervisor.stop();
    folder.release();
  }
}

/** @param preferred is taken if it is a port, and all that follow from it are free */
async function freeEntryPort(preferred: number): Promise<number> {
  const { first, blocks, blockSize } = PORTS;
  const candidates = Array.from({ length: blocks }, () => first + randomInt(blocks) * blockSize);
  if (Number.isInteger(preferred) && preferred > 0 && preferred < 65_536 - blockSize)
    candidates.unshift(preferred);
  for (const entry of candidates) {
    const wanted = [...allPorts(portsFrom(entry), DEFAULT_NODES).keys()];
    if ((await Promise.all(wanted.map(portIsFree))).every(Boolean)) return entry;
  }
  throw new CommandError(
    `there are no free ports from ${first} on. Name the first of 24 free ones with PORT`,
  );
}
