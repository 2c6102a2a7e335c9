import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { describe, expect, it, onTestFinished } from "vitest";
import { parseDomain } from "../../src/config/domain.ts";
import { loadEnvFile } from "../../src/config/env-file.ts";
import { initCommand } from "../../src/init/init-command.ts";
import { readSettings } from "../../src/config/settings.ts";

function newFile(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-init-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, "quorumbook.env");
}

/** `init` looks for a book, and the checkout has one after `npm start`. */
const withoutBook = (file: string) => ({ QUORUMBOOK_DATA: join(file, "..", "data") });

function loaded(file: string, env: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  loadEnvFile(env, file);
  return env;
}

async function init(words: string[], typed = "", file = newFile()) {
  await initCommand(
    words,
    withoutBook(file),
    { input: Readable.from([typed]), output: new PassThrough() },
    file,
  );
  const { QUORUMBOOK_RULES: rules = "", ...settings } = loaded(file);
  return { ...settings, rules: JSON.parse(rules) };
}

describe("quorumbook init", () => {
  it("gives a club play money, a table, an allowance and invitations, from answers as people type them", async () => {
    expect(await init([], ` Ann's "#1" $club \r\nClub\njpy\nHTTPS://Bets.Example/\n\n`)).toMatchObject({
      QUORUMBOOK_SITE_NAME: `Ann's "#1" $club`,
      QUORUMBOOK_DOMAIN: "bets.example",
      QUORUMBOOK_FEEDS: "openfootball:en.1",
      QUORUMBOOK_REGISTRATION: "invited",
      QUORUMBOOK_SHOW_NAMES: "1",
      rules: {
        currency: { code: "JPY", exponent: 0 },
        payments: "none",
        table: true,
        allowance: { amount: 100 },
      },
    });
  });

  it("gives an operator a cashier, no gift and a second factor", async () => {
    expect(await init(["--kind", "operator", "--yes"])).toMatchObject({
      QUORUMBOOK_ADMIN_SECOND_FACTOR: "1",
      rules: { payments: "cashier", welcome: { amount: 0 } },
    });
  });

  const ALL = "--name A --currency EUR --domain none --feeds none";
  it.each([
    ["--kind operator --yes", false, false],
    ["--kind operator", false, false],
    ["--kind operator --yes", true, false],
    [`--kind operator ${ALL}`, true, false],
    ["--kind operator", true, true],
    ["--kind operator --yes --recommended", false, true],
  ])("with %s and a terminal: %s, the recommended settings are on: %s", async (words, isTTY, isOn) => {
    const [file, output] = [newFile(), new PassThrough()];
    const input = Object.assign(Readable.from(["\n\n\n\n"]), { isTTY });
    await initCommand(words.split(" "), withoutBook(file), { input, output }, file);
    expect(JSON.parse(loaded(file)["QUORUMBOOK_RULES"]!)).toEqual({
      currency: { code: "EUR", exponent: 2 },
      payments: "cashier",
      welcome: { amount: 0 },
      ...(isOn && {
        refuseGuessedPrices: true,
        refuseImplausibleOdds: true,
        oddsLadder: true,
        pendingMoney: true,
        reviewProfit: {},
        risk: {},
        payoutsByClaim: true,
        finalWithdrawals: true,
        archiveEarly: true,
        inPlay: {},
        confirmResults: "twoSources",
        verifiedOnly: true,
        linkAccounts: true,
        confirmLoosening: true,
        promptLimits: true,
        showNotices: true,
      }),
    });
    expect(loaded(file)["QUORUMBOOK_SESSION_IDLE"]).toBe(isOn ? "1800" : undefined);
    expect(String(output.read(output.readableLength))).toMatch(
      isOn ? /are on:\n.*24 hours/s : /With --recommended.*\n.*24 hours/s,
    );
  });

  it.each([
    ["--kind operator", true, "", true],
    ["--kind operator", true, "three\n1", false],
    ["--kind operator", false, "2", false],
    ["--kind operator --yes --recommended", true, "", false],
    ["--kind operator --yes --admins 2", false, "", true],
    ["--kind club", true, "", false],
  ])(
    "with %s, a terminal: %s and the answer %j, it takes two admins: %s",
    async (words, isTTY, typed, isOn) => {
      const [file, output] = [newFile(), new PassThrough()];
      const input = Object.assign(Readable.from([`Name\n${typed}\n`]), { isTTY });
      const others = "--currency EUR --domain none --feeds none --backup none";
      await initCommand(`${words} ${others}`.split(" "), withoutBook(file), { input, output }, file);
      expect(loaded(file)["QUORUMBOOK_SECOND_PERSON"]).toBe(isOn ? "settle,void,bankroll" : undefined);
      expect(String(output.read(output.readableLength)).includes("create-admin")).toBe(isOn);
    },
  );

  it.each([
    ["--currency EUR", true, "\nplenty\n0\n50,000.00", ["5000000", "1000000"]],
    ["--currency JPY", true, "7.000.001", ["7000001", "1400000"]],
    ["--currency EUR --bankroll 900", false, "", ["90000", "18000"]],
    ["--currency EUR", false, "900", [undefined, "20000000"]],
  ])(
    "with %s, a terminal: %s and the answers %j, bankroll and fund are %j",
    async (words, isTTY, typed, money) => {
      const file = newFile();
      const input = Object.assign(Readable.from([`Name\n${typed}\n`]), { isTTY });
      const others = "--kind operator --domain none --feeds none --backup none --admins 1";
      await initCommand(
        `${words} ${others}`.split(" "),
        withoutBook(file),
        { input, output: new PassThrough() },
        file,
      );
      expect([loaded(file)["QUORUMBOOK_BANKROLL"], loaded(file)["QUORUMBOOK_FUND"]]).toEqual(money);
    },
  );

  it.each([
    ["--yes", undefined],
    ["--yes --recommended", { pick: "result", cap: 4 }],
    ["--yes --recommended --game money", undefined],
    ["--yes --game score", { pick: "score" }],
  ])("with %s, a club's game for points is %j", async (words, points) => {
    expect({ points: undefined, ...(await init(words.split(" "))).rules }).toMatchObject({ points });
  });

  it.each([
    ["\nnetwork\n", { pick: "score" }, "EUR", { QUORUMBOOK_BIND: "0.0.0.0" }],
    ["darts\nResult\nnetwrok\ncomputer\n", { pick: "result", cap: 4 }, "EUR", {}],
    ["score\n", { pick: "score" }, "EUR", {}],
    ["GBP\n\n", { pick: "result", cap: 4 }, "GBP", {}],
    ["EUR\nbets.example\n", { pick: "result", cap: 4 }, "EUR", { QUORUMBOOK_DOMAIN: "bets.example" }],
    ["money\ngbp\nClub.Example\n", undefined, "GBP", { QUORUMBOOK_DOMAIN: "club.example" }],
  ])(
    "at a terminal, the answers %j give a club its game, and the way to reach it",
    async (typed, points, code, reach) => {
      const file = newFile();
      const input = Object.assign(Readable.from([typed]), { isTTY: true });
      const words = "--name A --kind club --feeds none --backup none".split(" ");
      await initCommand(words, withoutBook(file), { input, output: new PassThrough() }, file);
      const {
        QUORUMBOOK_BIND,
        QUORUMBOOK_DOMAIN,
        QUORUMBOOK_RULES = "",
        QUORUMBOOK_LONG_SESSIONS,
      } = loaded(file);
      expect({ QUORUMBOOK_BIND, QUORUMBOOK_DOMAIN }).toEqual(reach);
      expect({ points: undefined, ...JSON.parse(QUORUMBOOK_RULES) }).toMatchObject({
        points,
        currency: { code },
      });
      expect(QUORUMBOOK_LONG_SESSIONS).toBe("1");
    },
  );

  it.each([
    ["score\n", false],
    ["money\n\n", true],
  ])("after the answers %j, it speaks of bookmakers and prices: %s", async (typed, does) => {
    const [file, output] = [newFile(), new PassThrough()];
    const input = Object.assign(Readable.from([`A\nclub\n${typed}\nnone\n\n`]), { isTTY: true });
    await initCommand([], withoutBook(file), { input, output }, file);
    const said = String(output.read(output.readableLength));
    for (const words of ["bookmaker", "cash-outs", "odds above 10", "prices are guessed"])
      expect(said.includes(words), words).toBe(does);
    expect(JSON.parse(loaded(file)["QUORUMBOOK_RULES"]!)).toMatchObject({ oddsLadder: true });
  });

  it("opens no script's book to the network, and gives long sessions only to a recommended club", async () => {
    expect(await init(["--recommended"])).not.toHaveProperty("QUORUMBOOK_BIND");
    for (const words of ["--yes", "--yes --recommended --kind operator"])
      expect(await init(words.split(" "))).not.toHaveProperty("QUORUMBOOK_LONG_SESSIONS");
  });

  it("refuses an unknown game, and a game for an operator", async () => {
    await expect(init(["--game", "darts"])).rejects.toThrow(/result, score or money, not "darts"/);
    await expect(init(["--yes", "--kind", "operator", "--game", "score"])).rejects.toThrow(/--kind club/);
  });

  it("holds no gains in a club, whose money cannot be withdrawn", async () => {
    expect((await init(["--yes", "--recommended"])).rules).not.toHaveProperty("pendingMoney");
  });

  it("names a wrong answer, and replaces a file only if it is told to", async () => {
    await expect(init(["--currency", "euros"])).rejects.toThrow(/--currency must be three letters/);
    await expect(init([], "Name\nbank\n")).rejects.toThrow(/club or operator, not "bank"/);
    const file = newFile();
    await init(["--yes"], "", file);
    await expect(init(["--yes"], "", file)).rejects.toThrow(/exists already/);
    expect(await init(["--yes", "--force", "--name", "B"], "", file)).toMatchObject({
      QUORUMBOOK_SITE_NAME: "B",
    });
  });

  const outputOfInit = async (words: string, file: string): Promise<string> => {
    const output = new PassThrough();
    await initCommand(words.split(" "), withoutBook(file), { input: Readable.from([]), output }, file);
    return String(output.read(output.readableLength));
  };

  it("saves the file that --force replaces, with its permissions, and names the settings that it drops", async () => {
    const file = newFile();
    const old = "QUORUMBOOK_SITE_NAME=A\nDATABASE_URL=mysql://book:hush@db/book\n";
    writeFileSync(file, old);
    chmodSync(file, 0o640);
    const { mode } = statSync(file);
    const said = await outputOfInit("--yes --force", file);
    const [, copy = ""] = /saved as (.+)\.$/m.exec(said) ?? [];
    expect([readFileSync(copy, "utf8"), statSync(copy).mode]).toEqual([old, mode]);
    expect(said).toContain("settings of the old one: DATABASE_URL.");
    expect(said).not.toContain("hush");
  });

  it("prints the lines for an operator's bankroll and currency, unless they were named", async () => {
    const file = newFile();
    const said = await outputOfInit("--kind operator --yes", file);
    expect(said).toContain("\n  QUORUMBOOK_BANKROLL=5000000\n  QUORUMBOOK_FUND=1000000\n");
    expect(readFileSync(file, "utf8")).toContain(/^ +("currency":.*)$/m.exec(said)![1]);
    expect(await outputOfInit("--kind operator --yes --currency JPY --bankroll 9", newFile())).not.toContain(
      "first start",
    );
  });
});

it("quorumbook.env gives way to the environment, and no line of it is skipped", () => {
  const file = newFile();
  writeFileSync(file, "\uFEFFPORT=9000\r\nQUORUMBOOK_NODES=1\r\nQUORUMBOOK_RULES='{\r\n}'\r\n");
  expect(loaded(file, { QUORUMBOOK_NODES: "5" })).toEqual({
    PORT: "9000",
    QUORUMBOOK_URL: "http://127.0.0.1:9000",
    QUORUMBOOK_NODES: "5",
    QUORUMBOOK_RULES: "{\n}",
  });
  writeFileSync(file, "# Ours\nQUORUMBOOK_REGISTRATION invited\n");
  expect(() => loaded(file)).toThrow(/line 2 .* NAME=value/);
  writeFileSync(file, "## a#b\nQUORUMBOOK_A='se#cret'#c\nQUORUMBOOK_B=1 # a#b\n");
  expect(loaded(file)).toEqual({ QUORUMBOOK_A: "se#cret", QUORUMBOOK_B: "1" });
  for (const secret of ["se#cret", "#secret"]) {
    writeFileSync(file, `QUORUMBOOK_OIDC_CLIENT_SECRET=${secret}\n`);
    expect(() => loaded(file)).toThrow(/line 1 .* Put the value in quotes/);
  }
  writeFileSync(file, "EDITOR=vi\n");
  expect(() => loaded(file)).toThrow(/sets EDITOR/);
});

it("a domain is one name, and neither it nor a host goes with the demonstration", () => {
  expect(parseDomain("wetten.münchen.example:8443")?.origin).toBe(
    "https://wetten.xn--mnchen-3ya.example:8443",
  );
  for (const text of [
    "",
    "a.example/bets",
    "a.example b.example",
    "*.a.example",
    "ann@a.example",
    "a.example {",
  ])
    expect(parseDomain(text), text).toBeUndefined();
  for (const outside of [{ domain: "bets.example" }, { host: "0.0.0.0" }])
    expect(() => readSettings({}, { demo: true, ...outside })).toThrow(/--demo cannot be combined/);
});

it("the address of an ACME authority cannot add lines to Caddy's configuration", () => {
  const address = "https://ca.lan:9000/acme/directory";
  expect(readSettings({ QUORUMBOOK_ACME_URL: address }).acmeUrl).toBe(address);
  for (const url of ["http://ca.lan/directory", "https://ca.lan/ {", "https://ca.lan/\n}"])
    expect(() => readSettings({ QUORUMBOOK_ACME_URL: url }), url).toThrow(/QUORUMBOOK_ACME_URL is/);
});

it.each([
  ["--yes --recommended", true, /which is saved in/],
  ["--yes", false, /Warning: DATABASE_URL .* SQLite/],
])("init %s saves DATABASE_URL: %s, and says so", async (words, isSaved, said) => {
  const [file, output, url] = [newFile(), new PassThrough(), "mysql://book:secret@db.example/book"];
  await initCommand(
    words.split(" "),
    { ...withoutBook(file), DATABASE_URL: url },
    { input: Readable.from([]), output },
    file,
  );
  expect(loaded(file)["DATABASE_URL"]).toBe(isSaved ? url : undefined);
  expect((await output.end().toArray()).join("")).toMatch(said);
});

it("QUORUMBOOK_BIND gives way to --host, to a domain and to the demonstration", () => {
  const hosts = [{}, { host: "127.0.0.1" }, { domain: "bets.example" }, { demo: true }].map(
    (options) => readSettings({ QUORUMBOOK_BIND: "0.0.0.0" }, options).host,
  );
  expect(hosts).toEqual(["0.0.0.0", undefined, undefined, undefined]);
  expect(() => readSettings({ QUORUMBOOK_BIND: "wifi" })).toThrow(/QUORUMBOOK_BIND is wifi/);
});
