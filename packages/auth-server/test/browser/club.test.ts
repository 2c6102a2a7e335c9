// A club's book from nothing, as its owner and their members meet it: `init`, `start` behind Caddy, and every way in.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { get, request } from "node:https";
import type { AddressInfo } from "node:net";
import { buildPage } from "@quorumbook/test-support/programs";
import { chromium, type Page } from "playwright-core";
import { assertDenied, testFetch, WAIT_MS, waitFor } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, onTestFinished, test } from "vitest";
import { mailServer } from "../mail-server.ts";
import { openIdProvider } from "../open-id-provider.ts";

const PROGRAMS = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/google-chrome"];
const PASSWORD = "a fine long password";
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const DESKTOP = { viewport: { width: 1440, height: 900 } };

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

async function signIn(page: Page, username: string, password: string, button = "Sign in"): Promise<void> {
  await page.getByLabel("Username").fill(username);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await press(page, button);
}

/** Answers as the default feed's source does, with one match in two days. @returns its address */
async function openfootball(): Promise<string> {
  const date = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  const season = { name: "League", matches: [{ date, time: "15:00", team1: "North", team2: "South" }] };
  const server = createServer((_request, answer) => answer.end(JSON.stringify(season)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("a club opens with init and start, and its members get in by invitation, mail and OpenID Connect", {
  timeout: 420_000,
}, async () => {
  await buildPage();
  const system = await newSystem();
  const { port } = system;
  // The book has one node, so the port of a fifth is free for HTTPS.
  const origin = `https://localhost:${port + 15}`;
  const [smtp, provider] = [await mailServer(), await openIdProvider(origin)];
  onTestFinished(() => provider.close());
  const source = await openfootball();
  system.env = {
    ...system.env,
    QUORUMBOOK_URL: system.origin,
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_OPENFOOTBALL_URL: source,
    QUORUMBOOK_SMTP_URL: smtp.settings.url.href,
    QUORUMBOOK_MAIL_FROM: smtp.settings.from,
    QUORUMBOOK_OIDC_ISSUER: provider.settings.issuer.href,
    QUORUMBOOK_OIDC_CLIENT_ID: provider.settings.clientId,
    QUORUMBOOK_OIDC_CLIENT_SECRET: provider.settings.clientSecret,
    QUORUMBOOK_OIDC_LABEL: "Office",
  };
  const quorumbook = (...words: string[]) => {
    const program = system.launch(words);
    return (pattern: RegExp) => program.says(pattern);
  };

  expect(
    await system.run(["init", "--name", "Friday <Kickers>", "--domain", origin, "--game", "money", "--yes"]),
  ).toMatchObject({ output: expect.stringContaining("Wrote") });
  const printed = quorumbook("start", "--host", "127.0.0.1");
  const authority = await printed(/Browsers must trust (\S+)/);
  const adminPassword = await printed(/password: (\S+)/);
  const status = () =>
    new Promise((done, fail) =>
      get(origin, { ca: readFileSync(authority), family: 4 }, (answer) =>
        done(answer.resume().statusCode),
      ).on("error", fail),
    );
  expect(await waitFor(status)).toBe(200);

  const browser = await chromium.launch({
    executablePath:
      process.env["QUORUMBOOK_CHROMIUM"] ?? PROGRAMS.find((program) => existsSync(program)) ?? "chromium",
    args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking"],
  });
  onTestFinished(() => browser.close());
  const open = async (address: string, look: object = PHONE): Promise<Page> => {
    const context = await browser.newContext({
      baseURL: origin,
      locale: "en-GB",
      ignoreHTTPSErrors: true,
      ...look,
    });
    // The provider's own pages would load a font from elsewhere.
    await context.route(
      (url) => !["localhost", "127.0.0.1"].includes(url.hostname),
      (route) => route.abort(),
    );
    context.setDefaultTimeout(WAIT_MS);
    const page = await context.newPage();
    await page.goto(address);
    return page;
  };

  const admin = await open("/admin/invitations", DESKTOP);
  await signIn(admin, "admin", adminPassword);
  await press(admin, "Invite people");
  await admin.getByRole("img", { name: "Invitation QR code" }).waitFor();
  const invitation = await admin.getByLabel("Send this link").inputValue();

  const login = quorumbook("login");
  await admin.goto(await login(/Open (\S+) and/));
  await admin.getByLabel("Code shown in your terminal").fill(await login(/the code (\S+)/));
  await admin.getByLabel("Your password").fill(adminPassword);
  await press(admin, "Confirm command-line sign-in");
  await login(/Signed in as admin \(admin\)/);
  await quorumbook("invite")(/\/join#invitation=/);

  const ann = await open(invitation);
  await ann.getByRole("heading", { name: "Join Friday <Kickers>" }).waitFor();
  await ann.getByText("Other members can see your name").waitFor();
  await signIn(ann, "ann", PASSWORD, "Create account");
  await ann.getByTestId("balance").getByText("100.00").waitFor();

  const post = async (path: string, data: object, token = "") =>
    (await (
      await testFetch(system.origin + path, {
        method: "POST",
        body: JSON.stringify(data),
        headers: { "content-type": "application/json", authorization: `Bearer ${token}` },
      })
    ).json()) as { accessToken: string };
  const { accessToken } = await post("/api/auth/login", { username: "admin", password: adminPassword });
  await ann.goto("/");
  await ann.locator(".match-line .outcome").first().click();
  await ann.getByTestId("slip").getByRole("textbox").fill("5");
  await ann.getByTestId("place").getByRole("button").click();
  await ann.getByTestId("balance").getByText("95.00").waitFor();
  await post("/api/games/1/close", {}, accessToken);
  await post("/api/games/1/settle", { winner: "opt2" }, accessToken);
  await ann.getByRole("link", { name: "Leaderboard", exact: true }).click();
  await expect.poll(() => ann.locator(".league .own").innerText()).toMatch(/^1\s.*ann.*-€5\.00$/s);

  await ann.goto("/account");
  await ann.getByText("Email and sign-in methods").click();
  await press(ann, "Set email address");
  await ann.getByRole("textbox", { name: "Email address" }).fill("ann@example.org");
  await ann.getByLabel("Your password").fill(PASSWORD);
  await press(ann, "Set email address");
  const lost = await open((await smtp.nextLink()).href);
  await press(lost, "Confirm my email");
  await lost.getByText("Your email address is confirmed.").waitFor();
  await lost.goto("/login");
  await lost.getByRole("link", { name: "Forgot your password?" }).click();
  await lost.getByLabel("Email address").fill("ann@example.org");
  await press(lost, "Send me a link");
  await lost.goto((await smtp.nextLink()).href);
  await lost.getByLabel("New password").fill(`${PASSWORD}!`);
  await press(lost, "Continue");
  await lost.getByText("Your username is ann.").waitFor();
  await lost.getByTestId("balance").waitFor();

  const bob = await open(invitation);
  await press(bob, "Continue with Office");
  await bob.locator("[name=login]").fill("b.jones");
  await bob.locator("[name=password]").fill("any");
  await press(bob, "Sign-in");
  await press(bob, "Continue");
  await bob.getByText("Other members can see your name").waitFor();
  await bob.getByLabel("Username").fill("bob");
  await press(bob, "Create account");
  await bob.getByTestId("balance").getByText("100.00").waitFor();

  // Behind Caddy a limit counts by the client's own address, whatever header it sends.
  const registerFrom = (localAddress: string, claimed: string) =>
    new Promise<number | undefined>((done, fail) => {
      const headers = { "content-type": "application/json", "x-forwarded-for": claimed };
      const options = { method: "POST", ca: readFileSync(authority), family: 4, localAddress, headers };
      request(`${origin}/api/auth/register`, options, (answer) => done(answer.resume().statusCode))
        .on("error", fail)
        .end(JSON.stringify({ username: "eve", password: PASSWORD }));
    });
  let tries = 0;
  await expect.poll(() => registerFrom("127.0.0.2", `192.0.2.${++tries % 250}`), { interval: 1 }).toBe(429);
  assertDenied(await registerFrom("127.0.0.3", "127.0.0.2"), 403, "a registration without an invitation");
  expect(tries).toBeLessThan(100);
});
