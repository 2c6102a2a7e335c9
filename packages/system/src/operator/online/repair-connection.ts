// In the book's folder, a command that mends the cluster asks a node of this machine, with the key from that node's folder.
// It then depends on neither the entry point nor the accounts. The key goes only to the address that is stored with it.
import { type BrakeAccess, REPAIR_PATH } from "@quorumbook/node-server/operations";
import { readDataDir } from "../../config/settings.ts";
import { isRunning } from "../../data-folder/folder-lock.ts";
import { readRunningSystem } from "../../data-folder/running-system.ts";
import { unlessDiskFails } from "../../processes/log-file.ts";
import type { Shell } from "../shell.ts";
import { Connection } from "./connection.ts";
import { nodesHere } from "./nodes-here.ts";

const ANSWER_MS = 5_000;

/**
 * Returns the way to a node of this machine, or else the usual one.
 *
 * @param usual goes through the entry point, with the user's login
 */
export async function repairConnection(
  usual: Connection,
  env: Shell["env"],
  tell: (line: string) => void,
): Promise<Connection> {
  const running = unlessDiskFails(() => readRunningSystem(readDataDir(env)));
  const ownOrigins = ["127.0.0.1", "localhost"].map((host) => `http://${host}:${running?.entryPort}`);
  // Any other address may be that of another book.
  if (env["QUORUMBOOK_URL"] && !ownOrigins.includes(usual.url.origin)) return usual;

  const found = new AbortController();
  const answers = (await nodesHere(env).catch(() => [])).map((node) => greet(node, found.signal));
  const node = await Promise.any(answers.map(onlyIfReady))
    .catch(() => Promise.any(answers))
    .catch(() => undefined);
  found.abort();
  if (node === undefined) {
    if (isRunning(readDataDir(env)) && usual.isGuest)
      tell(
        "No node of this machine can be asked directly, so the command tries the gateway, which needs a login. quorumbook logs may say why.",
      );
    return usual;
  }
  // The entry point of a sick machine passes requests on to a sound one, which knows more.
  return !node.isReady && (await serves(usual)) ? usual : node.connection;
}

interface Greeted {
  readonly connection: Connection;
  readonly isReady: boolean;
}

/** @throws if the node is gone */
async function greet({ url, key }: BrakeAccess, over: AbortSignal): Promise<Greeted> {
  const connection = new Connection(new URL(url), { token: key });
  const late = new AbortController();
  setTimeout(() => late.abort(), ANSWER_MS).unref();
  const answer = await connection.fetch(REPAIR_PATH, {
    headers: { authorization: `Bearer ${key}` },
    signal: AbortSignal.any([over, late.signal]),
  });
  const { status } = (await answer.json()) as { readonly status?: unknown };
  if (!answer.ok) throw new Error(`${url} does not accept the key`);
  return { connection, isReady: status === "ready" };
}

async function onlyIfReady(answer: Promise<Greeted>): Promise<Greeted> {
  const node = await answer;
  if (!node.isReady) throw new Error("the node is not ready");
  return node;
}

/** Whether a ready node answers there, and takes the user for an operator. */
async function serves(usual: Connection): Promise<boolean> {
  if (usual.isGuest) return false;
  try {
    const { ok } = await usual.fetch("/api/ready", { signal: AbortSignal.timeout(ANSWER_MS) });
    if (ok) await usual.ask((commands) => commands.clusterFigures());
    return ok;
  } catch {
    // Whatever is broken on that way, the own node can still answer.
    return false;
  }
}
