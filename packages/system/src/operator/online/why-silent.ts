// When no node answers, the book's folder may still tell why.
import { type Item, minuteOf, noNode } from "@quorumbook/server-kit";
import { readMachine } from "../../cluster-machine/join/machine.ts";
import { ENV_FILE } from "../../config/env-file.ts";
import { ADDRESS } from "../../config/placement.ts";
import { HOST } from "../../config/ports.ts";
import { DEFAULT_PORT, readDataDir } from "../../config/settings.ts";
import { ControlClient } from "../../control/control-client.ts";
import { readLastStart } from "../../data-folder/last-start.ts";
import { isRunning } from "../../data-folder/folder-lock.ts";
import { readRunningSystem } from "../../data-folder/running-system.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { isAlive } from "../../processes/process-identity.ts";
import { loadOf } from "../../supervisor/progress-deadline.ts";
import type { Shell } from "../shell.ts";
import { portHere } from "./entry-point.ts";

const START = "Start the system: run quorumbook start in the book's folder, or start its service.";
const LOOK_AGAIN =
  "The system runs here, and may still be starting, so check again in a moment. If this persists, quorumbook logs says why. Remove that cause, then stop the book, and start it.";
const ELSEWHERE = "The book runs in another container, so run this command in that one.";
const READ_OUTPUT =
  "If the container is stopped, start it. Otherwise its output says what it waits for: see docker compose logs, or kubectl logs.";

/** The entry point here passes requests on to other machines, but those need a login. */
export const OWN_NODE_SILENT: Item = { ...noNode("on this machine"), remedy: LOOK_AGAIN };

export function runsHere(url: URL, env: Shell["env"]): boolean {
  return isHere(url, env) && isRunning(readDataDir(env));
}

/** Adds the nodes of this machine that are still loading their book, with their progress. Returns undefined if none is. */
export async function withLoadingNodes(
  found: readonly Item[],
  url: URL,
  env: Shell["env"],
): Promise<Item[] | undefined> {
  if (!runsHere(url, env)) return undefined;
  const remedy = "Wait, and check again. A restart would begin the load from the start.";
  const items: Item[] = [];
  for (const { name, nodeId = name, httpPort } of (await ControlClient.find(readDataDir(env))?.report())
    ?.nodes ?? []) {
    const { activity } = await loadOf(`http://${HOST}:${httpPort}/readyz`);
    if (activity !== undefined)
      items.push({ ...OWN_NODE_SILENT, id: `loading:${name}`, text: `${nodeId} ${activity}.`, remedy });
  }
  if (items.length === 0) return undefined;
  return [...items, ...found.map((item) => (item.kind === "no-answer" ? { ...item, remedy } : item))];
}

export function whySilent(url: URL, env: Shell["env"]): Item {
  const item = noNode(`at ${url.origin}`);
  const dataDir = readDataDir(env);
  if (!isHere(url, env)) return item;
  if (isRunning(dataDir)) return { ...item, remedy: isElsewhere(dataDir) ? ELSEWHERE : LOOK_AGAIN };
  const { failure } = readLastStart(dataDir);
  if (failure === undefined) return env[ADDRESS] ? { ...item, remedy: READ_OUTPUT } : item;

  const { at, exitCode, lines } = failure;
  const isDamage = exitCode === exitCodes.damaged;
  const cause = isDamage
    ? "damaged or missing files"
    : exitCode === exitCodes.config
      ? "a wrong setting"
      : "an error";
  const text = `${item.text} The last start here failed with ${cause}, at ${minuteOf(at)}.`;
  const steps = isDamage ? stepsToRejoin(dataDir, env) : undefined;
  const start = env[ADDRESS] ? "Then restart the container." : START;
  if (steps === undefined)
    return { ...item, text, remedy: `First remove the cause that is named below. ${start}`, details: lines };
  // The node's message goes on with all the remedies that its library knows.
  const [seen = ""] = (lines[0] ?? "").split(" Nothing was changed.", 1);
  const remedy =
    "If a disk is only not mounted, mount it. Otherwise let this machine join again by the steps below, and start it.";
  return { ...item, text, remedy, details: [seen, ...steps] };
}

function isElsewhere(dataDir: string): boolean {
  const system = readRunningSystem(dataDir);
  return system !== undefined && !isAlive(system.supervisor);
}

/** Any other address may be that of another book. */
function isHere({ origin }: URL, env: Shell["env"]): boolean {
  const ports = [portHere(env) ?? DEFAULT_PORT, env["PORT"]];
  return ports.some((port) => [`http://127.0.0.1:${port}`, `http://localhost:${port}`].includes(origin));
}

/** A container and a lone machine have other remedies, which the start has named. */
function stepsToRejoin(dataDir: string, env: Shell["env"]): string[] | undefined {
  const machine = readMachine(dataDir);
  if (machine === undefined || Object.keys(machine.peers).length === 0 || env[ADDRESS]) return undefined;
  return [
    "Run quorumbook check on another machine. If it finds no leader, change nothing here, and follow that list first.",
    `Stop the service here. Move ${dataDir} and ${ENV_FILE} to another folder, and keep them until all is well.`,
    "In the book's folder on another machine, run: quorumbook join-token",
    `Here, give that token to this command on standard input: quorumbook join --replace ${machine.nodeId} --address ${machine.host}`,
    `${START} It fetches the book from the others. Then run quorumbook check again.`,
  ];
}
