// `quorumbook start` runs the feeds as one more process or in its own, with a key of their own.
import { type FeedsChoice, OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { promisify } from "node:util";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import { type AuthCommand, createAdmin } from "../supervisor/create-admin.ts";
import type { OnLogged } from "../logs/warnings.ts";
import { LogFile } from "../processes/log-file.ts";
import { ManagedProcess } from "../processes/managed-process.ts";
import { childFlags, commandFile } from "../processes/programs.ts";
import { CommandError } from "../lib/command-error.ts";
import { sourceFlags } from "../lib/program-files.ts";
import { readFeeds, readRounds, withKeys } from "./feed-settings.ts";
import { keyFileIn, readStoredKey, type StoredKey } from "./stored-key.ts";

const KEY_DAYS = 729;
/** A start renews a key that has less left, so a system may run for a year without one. */
const RENEWED_WITHIN_MS = 365 * 86_400_000;

const STOPPED =
  "feeds: they rest, because their key was revoked. To resume them, disable their account and enable it again";

export class FeedsProcess {
  readonly #words: readonly string[];
  readonly #env: Readonly<Record<string, string>>;
  readonly #isTogether: boolean;
  readonly #areChosen: boolean;
  readonly #logged: OnLogged | undefined;
  #stop: (() => Promise<void>) | undefined;

  /**
   * @param isTogether whether the book is one process
   * @param choice takes the place of `QUORUMBOOK_FEEDS`. Its feeds always run in this process
   * @throws CommandError (exit 78) for a wrong setting
   */
  constructor(settings: NodeJS.ProcessEnv, isTogether = false, logged?: OnLogged, choice?: FeedsChoice) {
    const env = withKeys(settings, choice?.keys ?? {});
    this.#logged = logged;
    this.#areChosen = choice !== undefined;
    this.#isTogether = isTogether || this.#areChosen;
    this.#words = choice?.chosen ?? (env["QUORUMBOOK_FEEDS"] ?? "").split(/[\s,]+/).filter(Boolean);
    const feeds = readFeeds(
      this.#words.filter((word) => word !== "--in-play"),
      env,
    );
    readRounds(env);
    // The process talks to strangers, so it gets no secret of the system.
    const isNeeded = (name: string) =>
      /^(PATH|TZ|NODE_\w+|\w+_PROXY|QUORUMBOOK_(TOURNAMENT|WHOLE)_ROUNDS)$/i.test(name) ||
      feeds.some(({ service }) => name.startsWith(service.settings));
    this.#env = Object.fromEntries(
      Object.entries(env).flatMap(([name, value]) =>
        value !== undefined && isNeeded(name) ? [[name, value]] : [],
      ),
    );
  }

  async start(url: string, dataDir: string, auth: AuthCommand, say: (line: string) => void): Promise<void> {
    const logFile = join(dataDir, "logs", "feeds.log");
    const key = await keyOf(keyFileIn(dataDir), auth);
    if (key === undefined) return say(STOPPED);
    const env = { ...this.#env, QUORUMBOOK_URL: url, QUORUMBOOK_TOKEN: key };
    if (this.#isTogether) {
      const { runFeeds } = await import("./run-feeds.ts");
      const refused = (message: string) => say(`feeds has an invalid setting: ${message}`);
      const output = new LogFile(logFile, (line) => this.#logged?.("feeds", line));
      const part = runFeeds(this.#words, { env, output }, refused, this.#areChosen);
      this.#stop = () => part.close("SIGTERM");
    } else {
      const args = [...childFlags, commandFile, "feed", ...this.#words];
      const spec = { name: "feeds", args, env, logFile, readyUrl: "" };
      const child = new ManagedProcess(spec, { changed: () => undefined, said: say, logged: this.#logged });
      child.start();
      this.#stop = () => child.stop();
    }
    say(`feeds: ${this.#words.join(" ")} (log: ${logFile})`);
  }

  async stop(): Promise<void> {
    await this.#stop?.();
  }
}

/**
 * The key acts for an account of its own, so that the audit log shows what the feeds did. Nobody has its password.
 *
 * @returns undefined if the feeds need a new key, and a person has revoked their last one
 */
async function keyOf(file: string, auth: AuthCommand): Promise<string | undefined> {
  const stored = readStoredKey(file);
  if (stored !== undefined && Date.parse(stored.expiresAt) > Date.now() + RENEWED_WITHIN_MS)
    return stored.key;
  const { areFeedsStopped, openFeedsAccount, readStoreConfig } = await import("@quorumbook/auth-server");
  const store = readStoreConfig(auth.env);
  if (await areFeedsStopped(store)) return undefined;
  const create = async () => (await createAdmin(auth, `feeds.${randomBytes(2).toString("hex")}`)).username;
  const admin = await openFeedsAccount(store, stored?.admin, create);
  const words = [
    "create-key",
    OWN_FEEDS_KEY,
    "--scope",
    "feed",
    "--admin",
    admin,
    "--days",
    String(KEY_DAYS),
    "--json",
  ];
  const { stdout } = await promisify(execFile)(process.execPath, [...sourceFlags, commandFile, ...words], {
    env: auth.env,
  }).catch((error: { stderr?: string }) => {
    throw new CommandError(
      `could not create the key of the feeds: ${error.stderr?.trim()}. Delete ${file}, and start again`,
    );
  });
  const { key, expiresAt } = JSON.parse(stdout) as StoredKey;
  writeDurablySync(file, JSON.stringify({ admin, key, expiresAt } satisfies StoredKey));
  return key;
}
