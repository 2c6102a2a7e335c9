// Prints what the recommended rules refuse an honest crowd in a month, and what they leave to the opponents.
//   node packages/betting-core/test/risk/crowd/main.ts [SEED] [VERSION of the crowd's book]

import { gainedByOpponents, refusedToCrowd } from "./both-sides.ts";

const [seed = 1, version] = process.argv.slice(2).map(Number);
const { listedAsLate, ...tallies } = refusedToCrowd(seed, version);
process.stdout.write(`items of late bets: ${listedAsLate}\n`);
for (const [name, { percentRefused, asked, refused }] of Object.entries(tallies))
  process.stdout.write(
    `${name}: ${percentRefused.toFixed(2)} % of ${asked} refused ${JSON.stringify(refused)}\n`,
  );
for (const [name, gain] of Object.entries(gainedByOpponents(seed)))
  process.stdout.write(`${name}: ${gain.toFixed(3)}\n`);
