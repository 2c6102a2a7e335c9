// Which feeds are asked for, and where their services are.
import { readEncoding } from "@quorumbook/server-kit/text";
import { type FeedOptions, SERVICES } from "@quorumbook/sources";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";

export type WantedFeed = Pick<FeedOptions, "service" | "competition" | "url" | "key" | "encoding">;
type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads `odds-api:soccer_epl`, or just `odds-api`. A word that names no service is a competition of the one before it.
 *
 * @throws CommandError (exit 78) that names the word or the setting
 */
export function readFeeds(words: readonly string[], env: Environment): WantedFeed[] {
  const feeds: WantedFeed[] = [];
  let [last, isDefault]: [WantedFeed["service"] | undefined, boolean] = [undefined, false];
  for (const word of words.flatMap((one) => one.split(/[\s,]+/)).filter(Boolean)) {
    const [name = "", ...rest] = word.split(":");
    const named = SERVICES.find((one) =>
      [one.name, one.title].some((spelling) => plain(spelling) === plain(name)),
    );
    const service: WantedFeed["service"] | undefined = named ?? (rest.length === 0 ? last : undefined);
    if (service === undefined)
      refuse(`"${name}" is not a feed. The feeds are ${SERVICES.map((one) => one.name).join(", ")}`);
    const given = named === undefined ? word : rest.join("/");
    if (!/^([\w-][\w.-]{0,39}(\/[\w-][\w.-]{0,39})?)?$/.test(given)) {
      refuse(`"${given}" is not a competition of ${service.title}. Give one such as ${service.competition}`);
    }
    if (named === undefined && isDefault) feeds.pop();
    [last, isDefault] = [service, given === ""];
    feeds.push({ service, competition: given || service.competition, ...accessTo(service, env) });
  }
  if (feeds.length === 0) refuse(`name a feed: ${SERVICES.map((one) => one.name).join(", ")}`);
  return feeds;
}

/** @throws CommandError (exit 78) */
export function readRounds(env: Environment): { tournamentRounds: boolean; wholeRounds: boolean } {
  const isOn = (name: string): boolean => {
    const value = env[name] || "0";
    if (value !== "0" && value !== "1") refuse(`${name} must be 0 or 1, not "${value}"`);
    return value === "1";
  };
  return {
    tournamentRounds: isOn("QUORUMBOOK_TOURNAMENT_ROUNDS"),
    wholeRounds: isOn("QUORUMBOOK_WHOLE_ROUNDS"),
  };
}

/** The settings with the keys that were entered on the page. @param keys by service */
export function withKeys(env: Environment, keys: Readonly<Record<string, string>>): Environment {
  const given = SERVICES.flatMap(({ name, settings }) =>
    keys[name] ? [[`${settings}_KEY`, keys[name]] as const] : [],
  );
  return { ...env, ...Object.fromEntries(given) };
}

function accessTo({ settings, url: usual, needsKey, title }: WantedFeed["service"], env: Environment) {
  const url = env[`${settings}_URL`] || usual;
  const key = env[`${settings}_KEY`]?.trim() || undefined;
  if (!/^https?:\/\/[^?#@]+$/.test(url) || !URL.canParse(url))
    refuse(`${settings}_URL must be an address such as ${usual}`);
  if (needsKey && key === undefined) refuse(`${title} needs a key. Put yours into ${settings}_KEY`);
  if (key !== undefined && !/^[!-~]+$/.test(key))
    refuse(`${settings}_KEY must have only letters, digits and signs`);
  const named = env[`${settings}_ENCODING`]?.trim();
  try {
    return { url, key, ...(named && { encoding: readEncoding(named) }) };
  } catch (error) {
    return refuse(`${settings}_ENCODING: ${(error as Error).message}`);
  }
}

/** `the-odds-api`, `oddsapi` and `football-data.org` are found too. */
function plain(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z]/g, "");
}

function refuse(message: string): never {
  throw new CommandError(message, exitCodes.config);
}
