// `npm run trial -- burn`: the site is destroyed under load, and one command restores it.
import { exitCodes, readOptions, wholeNumber } from "@quorumbook/system/command";
import { runTrial } from "@quorumbook/test-support/trial";
import { runFires } from "./payments/run-fires.ts";
import { runBurn } from "./run-burn.ts";
import { Site } from "./site.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Kills all processes of a system under load, deletes its data, and restores it from its continuous backup.
Then sites are destroyed with their cashiers while money moves, and come back after their books were restored elsewhere.

  npm run trial -- burn               starts a system of its own, with MinIO if that is installed, and otherwise with a folder
  npm run trial -- burn --rate N      bets a second (1000)
  npm run trial -- burn --seconds N   how long they arrive before the leader changes; the site is lost some seconds later (8)
  npm run trial -- burn --fires N     the number of site losses with payments (1)
  npm run trial -- burn --seed N      the seed of the first of them (1)
  npm run trial -- burn --payments    only those site losses

It fails if more than the last two seconds are lost, an earlier receipt or login fails, or a restore undoes a revocation,
an erasure, a new password or a self-exclusion of two seconds before the loss. Also
if the provider's ledger shows a withdrawal paid twice, or differs from the book.
${EXIT_HELP}
`;

await runTrial("burn", async () => {
  const given = readOptions(process.argv.slice(2), ["rate", "seconds", "fires", "seed"], ["payments"]);
  if (given.has("help")) {
    process.stdout.write(HELP);
    return exitCodes.ok;
  }
  const options = {
    rate: wholeNumber(given, "rate", 1_000, 10, 20_000),
    seconds: wholeNumber(given, "seconds", 8, 1, 600),
  };
  const first = wholeNumber(given, "seed", 1, 1, 1_000_000);
  const seeds = Array.from({ length: wholeNumber(given, "fires", 1, 0, 200) }, (_, place) => first + place);
  const passed = (given.has("payments") || (await burnUnderLoad(options))) && (await runFires(seeds, say));
  say(passed ? "all held" : "it did not hold");
  return passed ? exitCodes.ok : exitCodes.failed;
});

async function burnUnderLoad(options: Parameters<typeof runBurn>[1]): Promise<boolean> {
  const site = await Site.create();
  for (const signal of ["SIGINT", "SIGTERM"] as const)
    process.once(signal, () => void site.close(false).then(() => process.exit(exitCodes.failed)));
  let passed = false;
  try {
    passed = await runBurn(site, options, say);
  } finally {
    await site.close(!passed);
    if (!passed) say(`data, logs and backup are kept in ${site.home}`);
  }
  return passed;
}

function say(line: string): void {
  process.stdout.write(`burn: ${line}\n`);
}
