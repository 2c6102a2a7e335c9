// A drill on somebody's own cluster. It only bets and checks, and the operator causes the faults.
import { Commands, type HttpClient, newKey, QuorumbookClient } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { until } from "../../lib/until.ts";
import { askYesOrNo } from "../../lib/ask.ts";
import { printable } from "../desk/format-report.ts";
import { Connection } from "../online/connection.ts";
import { credentialsFrom } from "../online/credentials.ts";
import { hasPlayMoney } from "../../playground/conditions.ts";
import { CUSTOMERS } from "./drill-load.ts";
import { openRelay } from "./failover-relay.ts";
import { type DrillOptions, type DrillReport, runDrill } from "./run-drill.ts";
import { type Terminal, unlessAborted } from "./terminal.ts";

/** Shorter gaps between two bets also happen in a healthy book. */
const PAUSE_MS_MIN = 250;

export interface RemoteOptions {
  /** The gateways of one book. */
  readonly urls: readonly [URL, ...URL[]];
  readonly seconds: number;
  readonly isConfirmed: boolean;
}

/** @returns undefined if it was interrupted before a verdict @throws CommandError if the book is not fit for a drill */
export async function remoteDrill(
  { urls, seconds, isConfirmed }: RemoteOptions,
  env: NodeJS.ProcessEnv,
  { print, stop, quit }: Terminal,
): Promise<DrillReport | undefined> {
  const [url] = urls;
  const api = new Connection(url, credentialsFrom(env));
  await unlessAborted(
    requireFitBook(api)
      .then(() => requireOneBook(api, urls))
      .then(() => confirm(api, isConfirmed, print)),
    stop,
  );
  if (stop.aborted) return undefined;
  const faults: DrillOptions["faults"] = async (load, onPause) => {
    load.onAcknowledged = (_sentAt, pauseMs) => {
      if (pauseMs < PAUSE_MS_MIN) return;
      onPause({ fault: null, at: new Date(Date.now() - pauseMs).toISOString(), pauseMs });
      print(`>> bets continue after a pause of ${pauseMs} ms`);
    };
    print(">> cause your faults now; with all nodes back, press Ctrl-C for the verdict");
    await until(() => stop.aborted, seconds * 1000);
    if (stop.aborted) print(">> no more bets; another Ctrl-C quits without a verdict");
  };
  const relay = urls.length > 1 ? await openRelay(urls) : undefined;
  try {
    const admin = new Commands(
      relay === undefined ? api.client() : clientThrough(relay.url, api, env),
      newKey,
    );
    return await unlessAborted(runDrill({ url: (relay?.url ?? url).href, admin, faults, print }), quit);
  } finally {
    relay?.close();
  }
}

/** A saved login belongs to the first address, but a password also works while that machine is down. */
function clientThrough(relay: URL, first: Connection, env: NodeJS.ProcessEnv): HttpClient {
  const api = new Connection(relay, credentialsFrom(env));
  return env["QUORUMBOOK_PASSWORD"]
    ? api.client()
    : first.client({ fetch: (path, init) => api.fetch(path, init) });
}

/** Only the first address is checked and confirmed, so no other may lead to another book. */
async function requireOneBook(api: Connection, [first, ...others]: RemoteOptions["urls"]): Promise<void> {
  const bookAt = async (url: URL): Promise<string | null> => {
    const response = await api.fetch("/api/games", {}, url).catch((error: Error) => {
      throw new CommandError(
        `${error.message}. Start its machine with --host, so that this computer can reach it`,
      );
    });
    await response.arrayBuffer();
    return response.headers.get("book-id");
  };
  for (const url of others) {
    const [wanted, found] = await Promise.all([bookAt(first), bookAt(url)]);
    if (found === null || found !== wanted)
      throw new CommandError(`${url.href} does not serve the book of ${first.href}. Nothing was changed`);
  }
}

async function requireFitBook(api: Connection): Promise<void> {
  // The drill's customers sign up at this address, so a token for a node would not help. The next request reports other failures.
  const site = await new QuorumbookClient({ url: api.url.href }).commands
    .call("GET /api/auth/site", {})
    .catch(() => undefined);
  if (site?.ok === false && site.problem.code === "not_found")
    throw new CommandError(
      `${api.url.href} is not a book's gateway. Give --url the address of its front page`,
    );
  const { role } = await api.ask((commands) => commands.call("GET /api/auth/me", {}));
  if (role !== "admin")
    throw new CommandError(`a drill needs an admin's login, but this user's role is ${role}`);
  const rules = await api.ask((commands) =>
    commands.call("GET /api/rules", { query: { consistency: "linearizable" } }),
  );
  if (hasPlayMoney(rules)) return;
  const reason =
    rules.hadCashier === true ? "has had a cashier" : `has the rule payments: "${rules.payments}"`;
  throw new CommandError(
    `this book ${reason}. A drill needs a book in which customers credit themselves, and that never had a cashier. ` +
      "Nothing was changed. docs/operate/cluster.md shows how to set up a throwaway book",
  );
}

async function confirm(api: Connection, isConfirmed: boolean, print: Terminal["print"]): Promise<void> {
  // A club's real book has play money too, and only its owner can tell it from a throwaway one.
  const [newest] = (await api.ask((commands) => commands.games({}))).items;
  print(
    `The book at ${api.url.origin} ${newest ? "is already in use. Its newest game is:" : "lists no games."}`,
  );
  if (newest) print(printable([`  ${newest.question}`]));
  print(`The drill adds ${CUSTOMERS} accounts, a game and up to 100 bets a second.`);
  print("They stay in that book permanently, so use a throwaway book.");
  if (isConfirmed) return;
  if (!process.stdin.isTTY)
    throw new CommandError("nothing was changed. To go ahead without a terminal, add --yes");
  if (!(await askYesOrNo("Go ahead?"))) throw new CommandError("nothing was changed");
}
