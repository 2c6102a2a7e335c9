// Prints what the recommended rules refuse an honest crowd in a month, and what they leave to the opponents.
//   node packages/betting-core/test/risk/crowd/main.ts [SEED] [VERSION of the crowd's book]
//
// A crowd of 1 000 places 30 000 slips on 192 made-up matches, with a feed that confirms its prices every hour. With
// the seeds 1, 2 and 3, the book refuses 2.0, 0.6 and 1.5 % of the stakes, and 0.63, 0.11 and 0.29 % of the slips up to
// 50.00. The difference lies in how often the limits of `risk` are reached. In 20 matches in play (seed 1), it refuses
// 6.2 % of the bets and 6.6 % of the cash-outs, and none for their price. The inbox names none of them for a bet just
// before a goal.
//
// From fresh prices, the customer who knows the closing odds expects 17 % of their gain without `risk`, or 22 % if they
// take every outcome with value. From old prices they expect 1.5 %. Ten unlinked accounts expect 69 % together from
// fresh prices. A spectator's best bet that nothing happens during the wait loses 1.5 % of its stake.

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
