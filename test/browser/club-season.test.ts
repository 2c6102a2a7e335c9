// A club's season on phones: three rounds and a new season, with stand-ins on loopback for feed, push, mail and chat.
// With QUORUMBOOK_PICTURES=FOLDER it also writes the pictures of the club's guide.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { builtProgram } from "@quorumbook/test-support/programs";
import type { Page } from "playwright-core";
import { outputOf } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { mailServer } from "../../packages/auth-server/test/mail-server.ts";
import { newsReceivers } from "../../packages/auth-server/test/news-receivers.ts";
import { onPhone } from "../../packages/web/test/browser/support/axe.ts";
import {
  BLANK,
  launchChromium,
  openPage,
  PASSWORD,
  PHONE,
  placeButton,
  signIn,
  stakeField,
} from "../../packages/web/test/browser/support/browser.ts";
import { callAs } from "../../packages/web/test/browser/support/rest.ts";
import { startSystem } from "../../packages/web/test/browser/support/system.ts";
import { shrinkPng } from "../../packages/web/test/screenshots/shrink-png.ts";
import { followLeague } from "./league-source.ts";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

/** The browser has no push service here. So its subscription is one whose keys the stand-in has. */
function standInForPush(json: object): void {
  const made = (key: string) =>
    ({
      ...json,
      toJSON: () => json,
      options: {
        applicationServerKey: Uint8Array.from(atob(key.replaceAll("-", "+").replaceAll("_", "/")), (byte) =>
          byte.charCodeAt(0),
        ).buffer,
      },
    }) as unknown as PushSubscription;
  Notification.requestPermission = async () => "granted";
  PushManager.prototype.getSubscription = async () =>
    localStorage["pushKey"] ? made(localStorage["pushKey"]) : null;
  PushManager.prototype.subscribe = async (options) =>
    made((localStorage["pushKey"] = options?.applicationServerKey as string));
}

async function picture(page: Page, name: string): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  if (folder !== undefined)
    writeFileSync(join(folder, `${name}.png`), shrinkPng(await page.screenshot({ animations: "disabled" })));
}

test("four members play three rounds and begin a new season, and each message arrives once", {
  timeout: 600_000,
}, async () => {
  const [outside, smtp, browser] = [await newsReceivers(), await mailServer(), await launchChromium()];
  onTestFinished(() => browser.close());
  let data = "";
  const system = await startSystem({
    warnings: [/auth crashed \(signal SIGKILL\)/],
    async settings(origin, folder) {
      data = folder;
      const init = [
        "init",
        "--kind",
        "club",
        "--name",
        "Friday Kickers",
        "--currency",
        "EUR",
        "--yes",
        "--recommended",
        "--game",
        "money",
      ];
      await outputOf([process.execPath, builtProgram("main"), ...init], { cwd: folder });
      const file = join(folder, "quorumbook.env");
      const written = parseEnv(readFileSync(file, "utf8"));
      rmSync(file);
      return {
        ...written,
        // The season kills the leader.
        QUORUMBOOK_NODES: "3",
        // The test runs the feed itself.
        QUORUMBOOK_FEEDS: "",
        QUORUMBOOK_ACCESS_TTL: "900",
        QUORUMBOOK_ORIGIN: origin,
        QUORUMBOOK_SMTP_URL: smtp.settings.url.href,
        QUORUMBOOK_MAIL_FROM: smtp.settings.from,
        QUORUMBOOK_NEWS_HOSTS: outside.origin,
        QUORUMBOOK_NEWS_SECONDS: "1",
      };
    },
  });
  const call = callAs(system.origin, system.admin);
  const { key } = await call<{ key: string }>("POST", "/api/auth/keys", { name: "feed", scope: "feed" });
  const league = await followLeague(system.origin, key);
  const { url: invitation } = await call<{ url: string }>("POST", "/api/auth/invitations", { uses: 4 });

  const faults: string[][] = [];
  async function phone(name: string, locale = "en-GB") {
    const device = outside.device(name);
    const watched = await openPage(browser, system, BLANK, { ...PHONE, locale, reducedMotion: "reduce" });
    faults.push(watched.faults);
    await watched.page.addInitScript(standInForPush, device.subscription);
    return { page: watched.page, pushes: () => device.messages().map(({ body }) => body) };
  }
  async function member(name: string, shownName: string, locale?: string) {
    const own = await phone(name, locale);
    await own.page.goto(invitation);
    for (const [field, text] of Object.entries({ username: name, shownName, password: PASSWORD }))
      await own.page.locator(`[name=${field}]`).fill(text);
    await own.page.locator("form [type=submit]").click();
    await own.page.getByTestId("balance").getByText("100").waitFor();
    return own;
  }
  async function tick(page: Page, channel: string, ...topics: RegExp[]): Promise<void> {
    await page.goto("/settings");
    for (const topic of topics) {
      const saved = page.waitForResponse((answer) => answer.request().method() === "PUT" && answer.ok());
      await page.locator("fieldset[aria-busy=false]", { hasText: channel }).getByLabel(topic).click();
      await saved;
    }
  }
  /** A bet on the first match of a round: 0 is the home side, 1 the draw and 2 the away side. */
  async function bet({ page }: { page: Page }, round: number, outcome: number, stake: string): Promise<void> {
    await page.goto(`/matches/${2 * round - 1}`);
    await page.locator(".outcome").nth(outcome).click();
    await stakeField(page).fill(stake);
    const placed = page.waitForResponse(
      (answer) => answer.url().endsWith("/api/bets") && answer.status() === 201,
    );
    await placeButton(page).click();
    await placed;
    // A result closes an open slip by a step back in the history, which would abort a navigation at that moment.
    await page.getByRole("button", { name: /^(Hide bet slip|Schein schließen)$/ }).click();
    await page.waitForFunction(() => history.state === null);
  }

  // Everybody joins, and asks for their news.
  const boss = await phone("boss");
  const [juergen, ann, bob, cleo] = [
    await member("juergen", "Jürgen", "de-DE"),
    await member("ann", "Ann"),
    await member("bob", "@everyone"),
    await member("cleo", "Cléo"),
  ];
  await tick(juergen.page, "Auf diesem Gerät", /erinnern/, /Ergebnis jedes/);
  await tick(bob.page, "On this device", /Remind me/, /result of each/);
  await callAs(system.origin, { username: "ann", password: PASSWORD })("PUT", "/api/auth/email", {
    email: "ann@example.org",
    currentPassword: PASSWORD,
  });
  await ann.page.goto((await smtp.nextLink()).href);
  await ann.page.getByRole("button", { name: "Confirm my email" }).click();
  await ann.page.getByText("Your email address is confirmed.").waitFor();
  await tick(ann.page, "By email", /Remind me/, /result of each/);
  expect(await onPhone(ann.page)).toEqual([]);
  await picture(ann.page, "club-reminders");

  await signIn(boss.page, system.admin.username, system.admin.password);
  await tick(boss.page, "On this device", /overdue/);
  await boss.page.goto("/admin/club#settings");
  await boss.page.getByLabel("Webhook").fill(outside.webhooks.discord);
  await press(boss.page, "Connect");
  await boss.page.getByText("Connected to Discord.").waitFor();
  await press(boss.page, "Ask a question");
  await boss.page.getByRole("dialog").getByLabel("Northgate").selectOption("favourite");
  expect(await onPhone(boss.page)).toEqual([]);
  await press(boss.page, "Ask a question");
  await boss.page.getByTestId("questions").getByRole("link", { name: "Who will win the league?" }).waitFor();
  // It is the seventh fixture, and its second team is Northgate.
  await bet(cleo, 4, 1, "10");
  expect(await cleo.page.getByRole("main").innerText()).not.toMatch(/runners/i);

  const mails = () =>
    smtp.mails
      .slice(1)
      .filter(({ to }) => to?.[0]?.address === "ann@example.org")
      .map(({ text = "" }) => text);
  const chat = () => outside.chatAt(outside.webhooks.discord).map(({ content }) => String(content));
  const gist = (text: string) => {
    if (/lacks? your bet|fehlt Ihre Wette/.test(text)) return "lacking";
    const [, round, verb = ""] =
      /(?:Round|Spieltag) (\d) (starts|beginnt|is over|ist beendet)/.exec(text) ?? [];
    return round === undefined ? text : `${round} ${verb.startsWith("is") ? "result" : "reminder"}`;
  };
  const told = {
    juergen: [] as string[],
    ann: [] as string[],
    bob: [] as string[],
    cleo: [] as string[],
    boss: [] as string[],
    chat: [] as string[],
  };
  /** Waits until these have the message, and nobody has any other than those before. */
  async function arrives(message: string, ...receivers: (keyof typeof told)[]): Promise<void> {
    for (const receiver of receivers) told[receiver].push(message);
    const received = {
      juergen: juergen.pushes,
      ann: mails,
      bob: bob.pushes,
      cleo: cleo.pushes,
      boss: boss.pushes,
      chat,
    };
    await expect
      .poll(() =>
        Object.fromEntries(Object.entries(received).map(([name, read]) => [name, read().map(gist)])),
      )
      .toEqual(told);
  }

  // Round 1: Ann has bet early, but on only one of the two matches.
  await bet(ann, 1, 2, "10");
  await league.bringNear(1);
  told.chat.push("1 reminder");
  await arrives("lacking", "juergen", "ann", "bob");
  expect(mails()[0]).toContain("1 match lacks your bet.\nEastbrook – Westhaven");
  await bet(juergen, 1, 0, "20");
  await bet(bob, 1, 1, "5");
  await bet(cleo, 1, 0, "5");
  await league.play(1, [2, 0], [1, 1]);
  await arrives("1 result", "juergen", "ann", "bob", "chat");
  expect(juergen.pushes()[1]).toMatch(/Sieger: Jürgen .*\nIhr Platz am Spieltag: 1 /);
  expect(chat()[1]).toMatch(
    /Winner: Jürgen.*1\. Jürgen.*2\. Cléo.*3\. @\u200Beveryone -€5\.00\n4\. Ann -€10\.00/s,
  );
  await cleo.page.goto("/table");
  await cleo.page.getByTestId("round-winner").getByText("Jürgen").waitFor();
  await cleo.page.goto("/matches/1");
  await cleo.page.getByTestId("picks").getByText("@everyone").waitFor();
  // The winning score stays on one line.
  expect((await cleo.page.locator(".score-columns .won .outcome-label").boundingBox())?.height).toBeLessThan(
    24,
  );

  // Round 2: the leader and auth-server are killed while its reminder and the last result are still news.
  await league.bringNear(2);
  // The members have had their reminder for that day.
  await arrives("2 reminder", "chat");
  const { processes } = JSON.parse(readFileSync(join(data, "cluster.json"), "utf8")) as {
    processes: { name: string; identity: { pid: number } }[];
  };
  process.kill(processes.find(({ name }) => name === "auth")!.identity.pid, "SIGKILL");
  const { leader }: { leader: string } = await call("GET", "/api/cluster");
  await system.cluster("kill", leader);
  await expect.poll(() => call("GET", "/api/auth/news/club")).toMatchObject({ sending: "on" });
  await bet(ann, 2, 1, "30");
  await bet(juergen, 2, 0, "10");
  await league.play(2, [0, 0], [0, 3]);
  await arrives("2 result", "juergen", "ann", "bob", "chat");
  expect(mails().at(-1)).toMatch(/Winner: Ann .*Your place in the season: 1 /s);
  await system.cluster("restart", leader);

  // Round 3: Ann ends her mails, Bob takes a break, and the source never gets one result.
  await ann.page.goto(/http\S+#stop=\S+/.exec(mails().at(-1) ?? "")?.[0] ?? "");
  await ann.page.getByRole("button", { name: "Unsubscribe" }).click();
  await ann.page.getByText("You have unsubscribed from reminder and result emails.").waitFor();
  await callAs(system.origin, { username: "bob", password: PASSWORD })("PUT", "/api/limits", {
    deposit: {},
    stake: {},
    loss: {},
    excludedUntil: new Date(Date.now() + 7 * 86_400_000).toISOString(),
  });
  await league.bringNear(3);
  await arrives("3 reminder", "chat");
  await bet(cleo, 3, 0, "10");
  await bet(juergen, 3, 2, "5");
  await league.play(3, [1, 0], undefined);
  await arrives("A result is overdue.\nSouthfield – Westhaven", "boss");
  await cleo.page.goto("/");
  await cleo.page.getByText("1 result is missing").click();
  await cleo.page.getByLabel("Southfield score").fill("2");
  await cleo.page.getByLabel("Westhaven score").fill("1");
  await cleo.page.getByLabel("Southfield at half-time").fill("1");
  await cleo.page.getByLabel("Westhaven at half-time").fill("0");
  await press(cleo.page, "Submit result");
  await cleo.page.getByText("submitted by Cléo").waitFor();
  expect(await onPhone(cleo.page)).toEqual([]);
  await arrives("A proposed result waits for you.\nSouthfield – Westhaven", "boss");
  await boss.page.goto("/");
  await boss.page.getByRole("link", { name: "Enter now" }).click();
  await boss.page.getByText("2–1 (1–0) submitted by Cléo").waitFor();
  await picture(boss.page, "club-organiser");
  expect(await onPhone(boss.page)).toEqual([]);
  await press(boss.page, "Confirm");
  await boss.page.getByText("1 result saved. Bets have been settled.").first().waitFor();
  await arrives("3 result", "juergen", "chat");

  // The source's late result is another one.
  await league.catchUp([3, 1]);
  await boss.page.goto("/");
  await boss.page.getByRole("link", { name: "Compare" }).click();
  await boss.page.getByTestId("proposal").getByRole("button").first().click();
  await expect.poll(() => call("GET", "/api/fixtures/6")).toMatchObject({ facts: { score: [3, 1] } });

  // The season ends.
  await boss.page.getByText("Settings", { exact: true }).click();
  await press(boss.page, "Enter answer");
  await boss.page.getByLabel("Correct answer").selectOption("Northgate");
  await press(boss.page, "Enter answer");
  await boss.page.getByText("Answer saved").waitFor();
  await press(boss.page, "Start season 2");
  await press(boss.page, "Start the season");
  for (const { page } of [juergen, ann, bob, cleo])
    await page
      .getByTestId("balance")
      .getByText(/100[.,]00/)
      .waitFor();
  await cleo.page.goto("/honours");
  await expect
    .poll(() => cleo.page.getByTestId("honours").innerText())
    .toMatch(/^(?=.*Jürgen)(?=.*Ann)(?=.*Cléo)/s);

  // Jürgen ends his news with a press for each topic. By then the new season has sent nothing again.
  await tick(juergen.page, "Auf diesem Gerät", /erinnern/, /Ergebnis jedes/);
  expect(
    await callAs(system.origin, { username: "juergen", password: PASSWORD })("GET", "/api/auth/news"),
  ).toMatchObject({ devices: [] });
  await arrives("nothing");
  expect(faults.flat()).toEqual([]);
});
