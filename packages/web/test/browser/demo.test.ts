// @module-tag journey
// A system started as a demonstration: an operator breaks and mends nodes from the page, and watches that no bet is lost.
import { assertDenied, assertNo, testFetch } from "@quorumbook/test-support";
import { describe, expect, test } from "vitest";
import { register, signIn } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ demo: true });

describe("a demonstration", () => {
  test("shows bets continue while nodes are killed, paused and restarted, none lost and none doubled", async () => {
    const operator = await suite.open();
    await signIn(operator, suite.system.admin.username, suite.system.admin.password);
    await operator.goto("/cluster");
    const placed = async () =>
      Number((await operator.getByTestId("strip-bets").textContent())?.replaceAll(",", ""));
    await operator.getByRole("button", { name: "Start bettors" }).click();
    await expect.poll(placed).toBeGreaterThan(30);
    await operator.locator(".demo .chart canvas").waitFor();

    const leader = await operator
      .locator("li.node", { has: operator.locator(".standing.leader") })
      .getByRole("heading")
      .textContent();
    const node = operator.getByTestId(`demo-${leader}`);
    await node.getByRole("button", { name: "Kill" }).click();
    await expect.poll(() => node.getAttribute("data-state")).toBe("down");
    const before = await placed();
    await expect.poll(placed).toBeGreaterThan(before + 30);
    await node.getByRole("button", { name: "Restart" }).click();
    await expect.poll(() => node.getAttribute("data-state")).toBe("up");

    await node.getByRole("button", { name: "Pause" }).click();
    await expect.poll(() => node.getAttribute("data-state")).toBe("paused");
    await node.getByRole("button", { name: "Resume" }).click();
    await expect.poll(() => node.getAttribute("data-state")).toBe("up");

    await operator.getByRole("button", { name: "What was checked?" }).click();
    const checked = operator.getByTestId("strip-checks").locator("b");
    await expect
      .poll(async () => Number((await checked.textContent())?.replaceAll(/\D/g, "")))
      .toBeGreaterThan(before);
    await operator.keyboard.press("Escape");
    const faults = await operator.getByTestId(/^strip-(lost|doubled)$/).allTextContents();
    assertNo("lost or doubled write", () => expect(faults).toEqual(["0", "0"]));
    // Every bet that had no answer while a node was down has one now.
    await expect
      .poll(async () => {
        const text = (await operator.getByTestId("demo").locator("dd", { hasText: "→" }).textContent()) ?? "";
        const [unknown, resolved] = text.split(" → ");
        return unknown === resolved;
      })
      .toBe(true);
    await operator.getByRole("button", { name: "Stop bettors" }).click();
    await operator.getByRole("button", { name: "Start bettors" }).waitFor();

    // The next user of the page does not see the demonstration.
    await operator.getByRole("link", { name: suite.system.admin.username }).click();
    await operator.getByTestId("balance").waitFor();
    await operator.getByRole("button", { name: "Sign out", exact: true }).click();
    await operator.getByRole("link", { name: "Sign in" }).first().waitFor();
    await operator.getByRole("link", { name: "Settings" }).click();
    await operator.getByRole("link", { name: "Server status" }).click();
    const card = operator.getByTestId("node-node1");
    await card.waitFor();
    expect(await card.getByRole("button").count()).toBe(0);
    expect(await card.textContent()).not.toContain("WebSockets");
  });

  test("is only for operators", async () => {
    const anna = await suite.open();
    await register(anna);
    await anna.goto("/cluster");
    await anna.getByTestId("node-node1").waitFor();
    expect(await anna.getByTestId("demo").count()).toBe(0);
    const { origin } = suite.system;
    const enter = await testFetch(`${origin}/api/auth/register`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ username: "mallory", password: "a fine long password" }),
    });
    const { accessToken } = (await enter.json()) as { accessToken: string };
    for (const [authorization, status] of [
      ["", 401],
      ["Bearer x", 401],
      [`Bearer ${accessToken}`, 403],
    ] as const) {
      for (const path of ["", "/stream", "/nodes/node1/kill", "/load/start"]) {
        const method = path === "" || path === "/stream" ? "GET" : "POST";
        const answer = await testFetch(`${origin}/api/demo${path}`, { method, headers: { authorization } });
        assertDenied(answer.status, status, `${method} /api/demo${path}`);
      }
    }
  });
});
