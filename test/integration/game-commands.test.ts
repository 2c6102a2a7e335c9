// A game's whole life at the terminal.
import { QuorumbookClient } from "@quorumbook/client";
import { startSystem } from "@quorumbook/test-support/system";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";

it("an admin opens a game, finds it, settles it by a label, and corrects the result", async () => {
  const password = "a-long-enough-secret";
  const { origin } = await startSystem({ QUORUMBOOK_ADMIN: `admin:${password}`, QUORUMBOOK_NODES: "1" });
  const [admin, ann] = [new QuorumbookClient({ url: origin }), new QuorumbookClient({ url: origin })];
  await admin.login("admin", password);
  await ann.register("ann", password);
  const env = {
    QUORUMBOOK_URL: origin,
    QUORUMBOOK_TOKEN: (await admin.session.token())!,
    npm_command: "exec",
  };
  const game = async (...words: string[]): Promise<string> => {
    const { err, out, error } = await runProgram(["game", ...words], env);
    return err + out + ((error as Error | undefined)?.message ?? "");
  };

  expect(await game("open", "Will", "it", "rain?", "Yes", "No")).toContain('in quotes: "Will it rain?"');
  // The question stays as it is, although it looks like advice.
  const question = "Who runs quorumbook check?";
  expect(await game("open", question, "The owner", "Nobody")).toMatch(/opt1 +The owner +1.94/);
  await ann.placeBet({ gameId: 1, outcome: "opt1", stake: 1000, odds: 1.5, accept: "any" });
  expect(await game("list", "runs")).toContain(`1     open    10.00   ${question}`);
  expect(await game("list", "--status", "settled")).toContain("No games found.");
  expect(await game("bets", "1")).toMatch(/The owner +10.00 +1.88 +open +ann$/m);

  expect(await game("settle", "1", "Nobody", "--yes")).toBe(
    "wrong_status: Game 1 is open. To close betting and settle it, add --close",
  );
  expect(await game("settle", "1", "Ann", "--close")).toBe(
    'unknown_outcome: there is no outcome "Ann". Game 1 has opt1 "The owner", opt2 "Nobody"',
  );
  expect(await game("settle", "1", "opt1", "--close", "--dry-run")).toContain(
    "Result: The owner wins.\nThis would pay 18.80. House: -8.80.",
  );
  expect(await game("list", "--status", "open")).toContain(question);

  expect(await game("settle", "1", "the", "OWNER", "--close")).toContain("Paid: 18.80.");
  expect(await game("void", "1")).toMatch(/run quorumbook game settle 1 --push --reason TEXT$/);
  expect(await game("settle", "1", "Nobody", "--reason", "Typo")).toContain("take back 18.80");
  expect(await game("list")).toContain(`${question} (Nobody wins)`);
  expect(await game("bets", "1")).toMatch(/lost +0.00 +ann$/m);

  const { columns } = process.stdout;
  onTestFinished(() => void (process.stdout.columns = columns));
  process.stdout.columns = 40;
  expect(await game("open", "The best song of this year", "Why?", "Hello", "Help")).toContain(
    "opt2  Hello  2.",
  );
});
