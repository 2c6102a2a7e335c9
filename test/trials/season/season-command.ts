import { InputError } from "@quorumbook/server-kit";
import { CommandError, exitCodes, readOptions, SEED_MAX, wholeNumber } from "@quorumbook/system/command";
import type { Match } from "../../../examples/season/matches.ts";
import { readSeason } from "./read-season.ts";
import { onSystem } from "../system/on-system.ts";
import { playSeason } from "./play-season.ts";
import { reportTable } from "./report.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Replays the Premier League season 2023/24: 380 matches with twenty markets each, and 200 bettors.
The model prices each match from its chances, and its real score settles it. Some matches are played live.
Half-time scores and the minutes of goals are made up.

  npm run trial -- season                against the running system, or a temporary one if none runs
  npm run trial -- season --kill         kill -9 of the leader six times on the way, and of a follower twice
  npm run trial -- season --nginx        through nginx rather than the built-in gateway (on a temporary system)
  npm run trial -- season --nats         on NATS servers rather than on raft-store (on a temporary system); with --kill,
                                         the server that leads the stream dies as well, four times
  npm run trial -- season --bets N       bets a match takes (110)
  npm run trial -- season --seed S       another stream of bets (2024)
  npm run -s trial -- season --json      the report as one JSON document on standard output

At the end every node is asked for everything: each acknowledged bet there exactly once, no refused
one, every ledger right to the minor unit, equal digests, no game's loss above its limit. Exits 1 if
a check fails.
${EXIT_HELP}

QUORUMBOOK_ADMIN (name:password) says who opens the games; unset, an admin is made for it.
`;

export interface SeasonOptions {
  readonly kill: boolean;
  readonly bets: number;
  readonly seed: number;
}

const DEFAULT_BETS = 110;
const DEFAULT_SEED = 2024;

async function readMatches(): Promise<Match[]> {
  try {
    return await readSeason();
  } catch (error) {
    throw error instanceof InputError ? new CommandError(error.message) : error;
  }
}

/** `npm run trial -- season`. The document goes to `out`, everything for people to `tell`. */
export async function seasonCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  out: (text: string) => void,
  tell: (text: string) => void,
): Promise<number> {
  const given = readOptions(argv, ["bets", "seed"], ["kill", "nginx", "nats", "json"]);
  if (given.has("help")) {
    out(HELP);
    return exitCodes.ok;
  }
  const options: SeasonOptions = {
    kill: given.has("kill"),
    bets: wholeNumber(given, "bets", DEFAULT_BETS, 1, 100_000),
    seed: wholeNumber(given, "seed", DEFAULT_SEED, 0, SEED_MAX),
  };
  const matches = await readMatches();
  const say = (line: string) => tell(`season: ${line}\n`);
  const startFlags = ["nginx", "nats"].filter((name) => given.has(name)).map((name) => `--${name}`);
  return onSystem(env, startFlags, say, async (system) => {
    const report = await playSeason(system, matches, options, env, say);
    tell(reportTable(report));
    if (given.has("json")) out(`${JSON.stringify(report)}\n`);
    return report.passed;
  });
}
