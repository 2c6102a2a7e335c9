// A feed that moves the prices of a match day. A random walk stands in for your model: replace `nextOdds`.
// Run it: QUORUMBOOK_KEY=qbk_… node_modules/.bin/node --conditions=@quorumbook/source examples/price-feed/main.ts
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { type Answer, type Game, QuorumbookClient } from "@quorumbook/client";

const USAGE = `Changes the prices of all quoted markets of unfinished fixtures, once a second each.
Options: --competition NAME (default: all), --rounds N (default: until the markets close).
Set QUORUMBOOK_KEY to a key with the scope "prices", and QUORUMBOOK_URL unless it is http://127.0.0.1:8080.`;
const ROUND_MS = 1_000;
/** If the feed dies, the book suspends its markets after this time. */
const VALID_MS = 30_000;

const { values: options } = parseArgs({
  options: { competition: { type: "string" }, rounds: { type: "string" }, help: { type: "boolean" } },
});
const { QUORUMBOOK_URL: url = "http://127.0.0.1:8080", QUORUMBOOK_KEY: key } = process.env;
const rounds = Number(options.rounds ?? Infinity);
if (options.help || !key || !(rounds >= 1)) exit(USAGE, options.help ? 0 : 2);
const { commands } = new QuorumbookClient({ url, key });

const markets = await Array.fromAsync(quotedMarkets());
console.log(`Feeding ${markets.length} markets.`);
// Spread the markets over the second, so that bets do not queue behind a burst of prices.
const changes = await Promise.all(markets.map((game, at) => feed(game, (at * ROUND_MS) / markets.length)));
console.log(`Changed ${changes.reduce((sum, count) => sum + count, 0)} prices.`);

async function* quotedMarkets(cursor?: string): AsyncGenerator<Game> {
  const page = valueOf(await commands.fixtures({ competition: options.competition, cursor }));
  for (const { id } of page.items.filter(({ state }) => state === "scheduled" || state === "halfTime")) {
    const { games } = valueOf(await commands.fixture(id));
    yield* games.filter((game) => game.priceVersion && ["open", "suspended"].includes(game.status));
  }
  if (page.nextCursor !== null) yield* quotedMarkets(page.nextCursor);
}

/** Feeds one market until it closes or a trader takes it over. Returns the number of changes. */
async function feed(opening: Game, offsetMs: number): Promise<number> {
  let [game, odds, changed] = [opening, nextOdds(opening, opening), 0];
  let pause = sleep(offsetMs);
  for (let round = 0; round < rounds; round++) {
    await pause;
    pause = sleep(ROUND_MS);
    const ifPriceVersion = game.priceVersion ?? 1;
    let answer = await commands.setPrices(game.id, { odds, validMs: VALID_MS, ifPriceVersion });
    if (!answer.ok && answer.problem.code === "prices_changed") {
      // Either a trader set prices, or these are our own and a fail-over lost the answer.
      answer = await commands.game(game.id);
      if (answer.ok && answer.value.priceVersion === ifPriceVersion) continue; // This node is behind.
      if (answer.ok && answer.value.outcomes.some((outcome, at) => outcome.odds !== odds[at])) {
        console.log(`${game.question}: a trader has taken over.`);
        break;
      }
    }
    if (answer.ok) [game, odds, changed] = [answer.value, nextOdds(opening, answer.value), changed + 1];
    else if (answer.problem.code === "wrong_status") break;
    else if ([401, 403].includes(answer.problem.status)) exit(answer.problem.detail, 1);
    else console.error(`${game.question}: ${answer.problem.detail} Trying again.`);
  }
  return changed;
}

/** One step of 0.01 for each outcome. Odds stay at or just below their opening, so no sure win can arise. */
function nextOdds(opening: Game, current: Game): (number | null)[] {
  return current.outcomes.map(({ odds }, at) => {
    if (odds === null) return null;
    const [now, most] = [Math.round(odds * 100), Math.round((opening.outcomes[at]?.odds ?? odds) * 100)];
    const steps = [now - 1, now + 1].filter((next) => next <= most && next > Math.max(100, most - 10));
    return (steps[Math.floor(Math.random() * steps.length)] ?? now) / 100;
  });
}

function valueOf<Value>(answer: Answer<Value>): Value {
  return answer.ok ? answer.value : exit(`${url}: ${answer.problem.detail}`, 1);
}

function exit(message: string, code: number): never {
  (code === 0 ? console.log : console.error)(message);
  process.exit(code);
}
