// A newcomer's first sitting: the README, the quick start, the first bot and the guide to markets, in that order and on
// one book. Each block is pasted twice.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { portsFrom } from "@quorumbook/system";
import { projectRoot } from "@quorumbook/system/command";
import { freeEntryPort, Program, testFetch } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import {
  bet,
  launchChromium,
  openPage,
  register,
} from "../../../packages/web/test/browser/support/browser.ts";
import { blocksOf, FIRST_BOT, MARKETS, QUICKSTART } from "../../integration/support/manual-examples.ts";
import { openShell } from "../../integration/support/shell.ts";

const README = "README.md";

interface Place {
  /** A checkout, or a project with the installed package. */
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The command that starts a book there. */
  readonly start: string;
}

export async function followTutorials({ cwd, env, start }: Place): Promise<void> {
  const port = await freeEntryPort();
  const system = { origin: `http://127.0.0.1:${port}` };
  // `script` gives the command a terminal.
  const terminal = new Program(["script", "-qefc", start, "/dev/null"], {
    cwd,
    env: { ...env, PORT: String(port) },
  });
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const link = await terminal.says(/(http\S+#sign-in=\w+)\s/);
  const password = await terminal.says(/admin: admin, password: (\S+)/);
  const shell = openShell({ cwd, env });

  /** A reader is slow enough for every node to be back and up to date. */
  const untilCaughtUp = async (): Promise<void> => {
    for (const number of [1, 2, 3]) {
      const url = `http://127.0.0.1:${portsFrom(port).nodeHttp(number)}/api/rules?consistency=linearizable`;
      await expect.poll(async () => (await testFetch(url)).status).toBe(200);
    }
  };
  const paste = async (block: string): Promise<string> => {
    await untilCaughtUp();
    return await shell(block.replace("PASSWORD THAT THE START PRINTED", password));
  };
  /** @param printed what each block of the page prints, both times */
  const pasteTwice = async (page: string, ...printed: readonly RegExp[]): Promise<void> => {
    const blocks = blocksOf(page, "sh", port);
    expect(blocks, page).toHaveLength(printed.length);
    for (const [at, block] of blocks.entries())
      for (const time of ["first", "second"])
        expect(await paste(block), `${time} paste of ${block}`).toMatch(printed[at]!);
  };

  const { page: admin, faults } = await openPage(browser, system, link);
  await press(admin, README, "Fill in an example", "Open for betting");
  await bet(admin, 1, "opt1", "10");
  await admin.getByTestId("own-bets").waitFor();
  await press(admin, README, "Simulate bettors", "Kill the leader");
  await admin.getByTestId("strip-lost").getByText("0").waitFor();
  await chooseWinner(admin, README);
  await admin.getByTestId("balance").getByText("108.80").waitFor();
  await press(admin, README, "New game", "Fill in an example", "Open for betting");
  await admin.waitForURL("**/games/2");
  // The second paste gets other odds, and so is another bet. Its last request alone is a retry.
  const [curl = ""] = blocksOf(README, "sh", port);
  const retry = curl.slice(curl.lastIndexOf("curl"));
  for (const [block, balance] of [
    [curl, 9000],
    [retry, 9000],
    [curl, 8000],
  ] as const)
    expect(await paste(block), block).toMatch(new RegExp(`"gameId": 2,.*"balance": ${balance}`, "s"));

  await admin.goto(link);
  await press(admin, QUICKSTART, "New game", "Fill in an example", "Open for betting");
  const { page: customer } = await openPage(browser, system, link);
  await customer.waitForURL("**/login");
  await register(customer);
  await bet(customer, 3, "opt1", "10");
  await admin.getByTestId("outcome-3-opt1").getByText("1.83").waitFor();
  await press(admin, QUICKSTART, "Simulate bettors", "Kill the leader");
  await admin.locator(".gap-label").waitFor();
  await chooseWinner(admin, QUICKSTART);
  await customer.getByTestId("balance").getByText("108.80").waitFor();
  await admin.getByRole("button", { name: "What was checked?" }).click();
  const checks = admin.getByTestId("strip-checks").locator("b");
  const unchecked = async () =>
    (await checks.allTextContents()).reduce(
      (rest, text) => rest - Number(text.replace(/\D/g, "")),
      Number(await admin.getByTestId("strip-bets").textContent()),
    );
  await expect.poll(unchecked).toBe(0);
  expect(faults).toEqual([]);
  await browser.close();
  // Ann's first 10.00 stay on the game of the first paste.
  await pasteTwice(QUICKSTART, /"odds":1.88,"potentialPayout":1880/, /^"(?:closed|settled)"\n1880\n9880\n$/);

  // The bot's pauses are only for the reader's eyes, so the kill waits for its first bet instead.
  writeFileSync(
    join(cwd, "bot.mjs"),
    blocksOf(FIRST_BOT, "ts|js", port).join("").replace("wait(2000)", "wait(500)"),
  );
  await shell(`sleep() {
    until [[ $(curl -s $url/api/bets -H "authorization: Bearer $owner") == *stake* ]] || ! kill -0 $!; do command sleep 0.2; done
  }`);
  const bets = String.raw`2000 at 1.95\n.*2000 at 1.94\n.*refused: The largest stake.*1000 at 1.93\n`;
  await pasteTwice(
    FIRST_BOT,
    /^$/,
    /^$/,
    new RegExp(`^(?=.*was killed)(?=.*odds 1.92).*${bets}`, "s"),
    new RegExp(String.raw`${bets}.*\[1000,2000,2000\]`, "s"),
  );

  // A reader may also begin a page again after its end.
  for (let round = 0; round < 2; round++)
    await pasteTwice(MARKETS, /"result":"created"/, /^\[1.85,3.7,4.4\]/, /^"Arsenal – Chelsea"\n"final"\n$/);

  terminal.child.stdin?.write("\u0003");
  await terminal.ended;
  const logs = globSync(join(cwd, "data/logs/*.log"))
    .map((file) => readFileSync(file, "utf8"))
    .join("");
  expect(logs).toContain("logged_in");
  for (const secret of [link.split("=")[1]!, password]) expect(logs).not.toContain(secret);
}

/** Presses buttons, which this page of the manual must name. */
async function press(screen: Page, page: string, ...names: readonly string[]): Promise<void> {
  for (const name of names) {
    expect(readFileSync(join(projectRoot, page), "utf8")).toContain(`**${name}**`);
    await screen.getByRole("button", { name, exact: true }).click();
  }
}

async function chooseWinner(admin: Page, page: string): Promise<void> {
  await press(admin, page, "Close betting and choose the winner");
  await admin.getByRole("radio", { name: "Yes" }).check();
  await press(admin, page, "Settle now");
}
