// What an operator does on the cluster page, against the real system: members, leadership, figures.
import { assertNo, waitFor } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { BLANK, bet, register } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite();

test("the nodes' figures and the chart of commits update without a request", async () => {
  const { admin } = suite;
  const asked: string[] = [];
  const anna = await suite.open();
  await register(anna);
  const gameId = await suite.newGame(["Yes", "No"]);
  await admin.goto("/cluster");
  // The text covers only the last second, and the chart appears with the first commit.
  await expect
    .poll(async () => {
      await suite.call("POST", "/api/admin/bankroll", { amount: 1, reason: "a commit" });
      return await admin.getByTestId("commits").textContent();
    })
    .toMatch(/p50 [\d.,]+ ms, p99 [\d.,]+ ms \(commits: \d+/);
  await admin.getByTestId("commits").locator("canvas").waitFor();
  admin.on("request", (request) => asked.push(request.url()));
  await anna.goto(`/games/${gameId}`);
  const applied = async () =>
    Number(/Applied(\d+)/.exec((await admin.getByTestId("node-node2").textContent()) ?? "")?.[1]);
  await expect.poll(applied).toBeGreaterThan(0);
  const before = await applied();
  await bet(anna, gameId, "opt1", "2");
  await expect.poll(applied).toBeGreaterThan(before);
  for (const node of ["node1", "node2", "node3"]) {
    const card = admin.getByTestId(`node-${node}`);
    for (const word of ["Awaiting commit", "WebSockets", "Snapshot", "just now", "2.1.0", "State hash"]) {
      await expect.poll(() => card.textContent()).toContain(word);
    }
  }
  // The stream brought all changes. Only the session, the console, the strip, the findings and the page's rounds ask by
  // their own timers.
  const byTimer =
    /\/(refresh|inbox(\?.*)?|emergency-stop|restore|check|demo|playground(\/stream)?|rules|limits(\?.*)?|site)$/;
  // The strip also reads each new bet, to look for it after a failover.
  const betCheck = "/api/admin/bets?limit=200&consistency=linearizable";
  expect(asked.filter((path) => !byTimer.test(path) && !path.endsWith(betCheck))).toEqual([]);
  await admin.getByRole("button", { name: "Take snapshot" }).click();
  await expect
    .poll(async () => {
      const cards = await admin.locator("li.node").allTextContents();
      return cards.some((text) => /Snapshot[1-9]/.test(text));
    })
    .toBe(true);
});

test("a state hash is green if the other nodes agree", async () => {
  const { admin } = suite;
  await admin.goto("/cluster");
  const tones = await waitFor("three hashes are compared", async () => {
    const classes = await admin
      .locator("[data-testid^=digest-]")
      .evaluateAll((cells) => cells.map((cell) => cell.getAttribute("class") ?? ""));
    return classes.filter((tone) => tone !== "").length === 3 && classes;
  });
  assertNo("differing digests", () => expect(tones).toEqual(["gain", "gain", "gain"]));
});

test("leadership goes to the node whose button is pressed", async () => {
  const { admin } = suite;
  await admin.goto("/cluster");
  const follower = admin
    .locator("li.node", { has: admin.getByRole("button", { name: "Make leader" }) })
    .first();
  const name = await follower.getByRole("heading").textContent();
  const card = admin.getByTestId(`node-${name}`);
  await card.getByRole("button", { name: "Make leader" }).click();
  await admin.getByText(`Transferring leadership to ${name}.`).waitFor();
  await expect.poll(() => card.locator(".badge").textContent()).toBe("leader");
  // The leader has no such button.
  expect(await card.getByRole("button", { name: "Make leader" }).count()).toBe(0);
});

test("a learner is added, and removed after a confirmation", async () => {
  const { admin } = suite;
  await admin.goto("/cluster");
  await admin.getByText("Add a node").click();
  await admin.getByLabel("Node ID").fill("node9");
  await admin.getByLabel("Raft address").fill("127.0.0.1:9");
  await admin.getByRole("button", { name: "Add as learner" }).click();
  const card = admin.getByTestId("node-node9");
  await card.waitFor();
  expect(await card.textContent()).toContain("Unreachable");
  await admin.reload();
  await admin.getByText("Add a node").click();
  await card.waitFor();
  // A button that is scrolled half under the header would count as too small.
  await admin.evaluate(() => scrollTo(0, 0));
  expect(await inAllLooks(admin)).toEqual([]);

  await card.getByRole("button", { name: "Remove" }).click();
  await admin.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
  await expect.poll(() => admin.getByRole("dialog").count()).toBe(0);
  expect(await card.count()).toBe(1);
  await card.getByRole("button", { name: "Remove" }).click();
  // By keyboard: the dialogue has the focus, and gives it back.
  await admin.getByRole("dialog").getByRole("button", { name: "Remove" }).focus();
  await admin.keyboard.press("Enter");
  await admin.getByText("node9 is no longer a member.").waitFor();
  await expect.poll(() => card.count()).toBe(0);
});

test("a node that has joined shows its figures, and agrees with the others", async () => {
  const { admin } = suite;
  await admin.goto("/cluster");
  await admin.getByTestId("node-node1").waitFor();
  await suite.system.cluster("join", "--voter");
  await expect
    .poll(() => admin.getByTestId("node-node4").textContent())
    .toMatch(/Committed\d+Applied\d+.*\d+\.\d+\.\d+/);
  const verdict = await admin.getByText(/All nodes agree|Nodes disagree/).textContent();
  assertNo("differing digests", () => expect(verdict).toContain("All nodes agree"));
});

test("a bettor sees the cluster, and neither buttons nor figures", async () => {
  const anna = await suite.open("/", { viewport: { width: 390, height: 844 } });
  await register(anna);
  await anna.goto("/cluster");
  const card = anna.getByTestId("node-node1");
  await card.waitFor();
  expect(await card.getByRole("button").count()).toBe(0);
  expect(await card.textContent()).not.toContain("WebSockets");
  expect(await anna.getByTestId("as-of").textContent()).toMatch(/as of \d\d:\d\d:\d\d/);
  const overflow = await anna.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(overflow).toBeLessThanOrEqual(0);
});

test("only staff load the console, even at its address", async () => {
  const loadsConsole = async (page: Page, text: string) => {
    const asked: string[] = [];
    page.on("request", (request) => asked.push(request.url()));
    await page.goto("/admin/inbox");
    await page.getByText(text).waitFor();
    return asked.some((url) => url.includes("/assets/console-"));
  };
  const anna = await suite.open(BLANK);
  await register(anna);
  expect(await loadsConsole(anna, "do not have access to this page")).toBe(false);
  expect(await loadsConsole(suite.admin, "Your inbox is empty.")).toBe(true);
});
