// What a visit asks of the servers. The bench `visit` must ask the same, or its figure says nothing about the page.
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { type Matchday, openMatchday } from "../../bench/door/matchday.ts";
import { type Login, Visit } from "../../bench/door/visit.ts";
import { HttpConnection } from "../../bench/load/http-connection.ts";
import { SocketConnection } from "../../bench/load/socket-connection.ts";
import { register as registerByRequest } from "../../bench/visit/register.ts";
import { BETS_A_VISIT, type PageSocket, playVisit } from "../../bench/visit/whole-visit.ts";
import {
  BLANK,
  launchChromium,
  openPage,
  PASSWORD,
  PHONE,
  placeButton,
  register,
  stakeField,
  untilConnection,
} from "../../packages/web/test/browser/support/browser.ts";
import { untilFollowing } from "../../packages/web/test/browser/support/network.ts";
import { callAs } from "../../packages/web/test/browser/support/rest.ts";
import { startSystem, type System } from "../../packages/web/test/browser/support/system.ts";

/** A browser that has been here before has these. */
const FILES = /^\/assets\/|\.(?:js|json|png)$/;

let browser: Browser;
let system: System;
let day: Matchday;

beforeAll(async () => {
  browser = await launchChromium();
  const settings = { QUORUMBOOK_ACCESS_TTL: "900", QUORUMBOOK_BANKROLL: "100000000000" };
  system = await startSystem({ nodes: 1, settings: async () => settings });
  const call = callAs(system.origin, system.admin);
  day = await openMatchday((body) => call("POST", "/api/fixtures", body));
});
afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
afterAll(async () => {
  await browser.close();
  await system.stop();
});

test("a guest's page asks what the bench's guest asks", async () => {
  const { page } = await openPage(browser, system, BLANK, PHONE);
  const recording = record(page);
  await openFrontPage(page);
  expect(recording.lines()).toEqual(await linesOfBench(undefined));
});

test("a returning customer's page asks what the bench's customer asks", async () => {
  const { page } = await returningCustomer();
  const recording = record(page);
  await openFrontPage(page);
  await untilBalance(page, "100.00");
  const limits = page.waitForResponse("**/api/limits?*");
  for (let bet = 0; bet < BETS_A_VISIT; bet++)
    await page
      .getByTestId(/^outcome-\d+-opt1$/)
      .nth(bet)
      .tap();
  await limits;
  // The folded slip would open as an accumulator.
  await page.getByTestId("slip-bar").tap();
  await stakeField(page).fill("1");
  await placeButton(page).tap();
  await untilBalance(page, `${100 - BETS_A_VISIT}.00`);
  expect(recording.lines()).toEqual(await linesOfBench(await registerByRequest(system.origin, "benched")));
});

test("what happens between a page's reads and its socket's start arrives without another read", async () => {
  const { page, username } = await returningCustomer();
  const deposited = Promise.withResolvers<void>();
  await page.routeWebSocket("**/ws", (socket) => {
    const server = socket.connectToServer();
    // Pings pass, or a page on a slow machine would give up its socket and poll.
    socket.onMessage((text) => {
      if (text.includes('"authenticate"')) void deposited.promise.then(() => server.send(text));
      else server.send(text);
    });
  });
  const recording = record(page);
  await page.goto("/");
  await untilBalance(page, "100.00");
  await callAs(system.origin, { username, password: PASSWORD })("POST", "/api/deposits", { amount: 500 });
  deposited.resolve();
  await untilBalance(page, "105.00");
  expect(recording.lines().filter((line) => /\/api\/(account|balance)/.test(line))).toHaveLength(1);
});

test("a page whose first screen and account cannot be read in one request reads their parts", async () => {
  const { page } = await returningCustomer();
  await page.route(/\/api\/(first-screen|account)\b/, (route) =>
    route.continue({ url: `${system.origin}/api/unknown` }),
  );
  const recording = record(page);
  await openFrontPage(page);
  await untilBalance(page, "100.00");
  await page.getByTestId(`outcome-${day.games[0]}-opt1`).first().waitFor();
  const parts = ["rules", "offer", "fixtures", "games", "balance", "bets", "multiples", "limits"];
  expect(recording.lines().map((line) => /\/api\/(\w+)/.exec(line)?.[1])).toEqual(
    expect.arrayContaining(parts),
  );
});

test("the first screen of a day with several sports and live matches needs no second request", async () => {
  const fixtures = Array.from({ length: 90 }, (_, match) => ({
    ref: `mixed-${match}`,
    sport: match % 4 === 0 ? "basketball" : "football",
    competition: `${match % 4 === 0 ? "Hall" : "Cup"} ${match ** 2 % 7}`,
    participants: [`Hosts ${match}`, `Guests ${match}`],
    startsAt: new Date(Date.now() + (match < 3 ? -10 : 10 + match) * 60_000).toISOString(),
    inPlay: true,
    markets: [{ type: "total", line: match % 4 === 0 ? 160.5 : 2.5, pricing: { odds: [1.9, 1.9] } }],
  }));
  const imported = await callAs(system.origin, system.admin)("POST", "/api/fixtures", { fixtures });
  expect(imported).toMatchObject({ items: fixtures.map(() => ({ result: "created" })) });
  const { page } = await openPage(browser, system, BLANK, { ...PHONE, timezoneId: "Asia/Kolkata" });
  const recording = record(page);
  await page.goto("/", { waitUntil: "networkidle" });
  await page.getByText("Hosts 1", { exact: true }).first().waitFor();
  expect(recording.lines().filter((line) => /\/api\/(?!auth)/.test(line))).toEqual([
    "GET /api/first-screen?resultsFrom=TIME&today=TIME",
  ]);
});

/** The requests and messages of one visit, without what differs from one visit to the next. */
class Recording {
  readonly #requests: string[] = [];
  /** How often a page pings, or names what it shows, depends on the time that the visit takes. */
  readonly #messages = new Set<string>();

  /** The headers decide whether the entry point may give an answer that it has kept. */
  request(method: string, address: string, hasHeader: (name: string) => boolean): void {
    const general = address
      .replaceAll(/(?<=resultsFrom=|today=)[^&]+/g, "TIME")
      .replace(/(?<=ids=)[^&]+/, (ids) => `${ids.split(",").length}_IDS`);
    const headers = ["authorization", "book-min-index", "idempotency-key"].filter(hasHeader);
    this.#requests.push([method, general, ...headers].join(" "));
  }

  socket(): void {
    this.#requests.push("GET /ws");
  }

  message(text: string): void {
    const fields = text.match(/(?<="type":")\w+|\w+(?=":)/g) ?? [];
    this.#messages.add(`message ${fields.join(" ")}`);
  }

  /** A page sends many requests at once, so their order does not count. */
  lines(): string[] {
    return [...this.#requests, ...this.#messages].toSorted();
  }
}

function record(page: Page): Recording {
  const recording = new Recording();
  let [newestIndex, welcomeIndex] = [0, Infinity];
  page.on("response", (response) => {
    newestIndex = Math.max(newestIndex, Number(response.headers()["book-index"] ?? 0));
  });
  page.on("request", (request) => {
    const { pathname, search } = new URL(request.url());
    // If a response with a newer entry overtakes the socket's welcome, the page asks whether the book has lost entries.
    if (pathname === "/api/cluster" && welcomeIndex < newestIndex) return;
    if (!FILES.test(pathname))
      recording.request(request.method(), pathname + search, (name) => name in request.headers());
  });
  page.on("websocket", (socket) => {
    recording.socket();
    socket.on("framesent", ({ payload }) => recording.message(String(payload)));
    socket.on("framereceived", ({ payload }) => {
      if (payload.includes('"type":"welcome"')) welcomeIndex = JSON.parse(String(payload)).index;
    });
  });
  return recording;
}

async function linesOfBench(login: Login | undefined): Promise<string[]> {
  const recording = new Recording();
  const port = Number(new URL(system.origin).port);
  const connection = await HttpConnection.open(port);
  const ask: HttpConnection["ask"] = (text, onAnswer) => {
    const [method = "", address = ""] = text.split(" ");
    recording.request(method, address, (name) => text.toLowerCase().includes(`\n${name}:`));
    connection.ask(text, onAnswer);
  };
  const openSocket = async (): Promise<PageSocket> => {
    const socket = await SocketConnection.open(port);
    recording.socket();
    const send = (text: string): void => {
      recording.message(text);
      socket.send(text);
    };
    return { send, next: (start) => socket.next(start), close: () => socket.close() };
  };
  const visit = new Visit({ ask }, { requests: 0, lengths: {} });
  await playVisit({ visit, openSocket, login, number: 0 }, day).finally(() => connection.close());
  return recording.lines();
}

async function returningCustomer(): Promise<{ page: Page; username: string }> {
  const { page } = await openPage(browser, system, BLANK, PHONE);
  const username = await register(page);
  await page.goto(BLANK);
  return { page, username };
}

async function openFrontPage(page: Page): Promise<void> {
  await Promise.all([untilFollowing(page, 1), page.goto("/", { waitUntil: "networkidle" })]);
  await untilConnection(page, "live");
}

function untilBalance(page: Page, amount: string): Promise<void> {
  return page.getByTestId("balance").getByText(amount).waitFor();
}
