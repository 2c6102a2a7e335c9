import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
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

  it("sets a site's book up from its addresses, coins, stake and backup, and keeps them", async () => {
    const file = newFile();
    const expected = {
      QUORUMBOOK_API_ORIGINS: "https://fans.example,http://localhost:3000",
      QUORUMBOOK_REGISTRATION: "closed",
      QUORUMBOOK_NO_BACKUP: "1",
      rules: { site: { coins: "gold bars", stake: 2_500 } },
    };
    const typed = "Fans\nSite\nHTTPS://Fans.Example/ http://localhost:3000\ngold bars\n2,500\n\nnone\n";
    expect(await init([], typed, file)).toMatchObject(expected);
    expect(await init(["--force", "--yes", "--name", "B"], "", file)).toMatchObject(expected);
    expect(await init(["--force", "--yes", "--kind", "club"], "", file)).toMatchObject({
      QUORUMBOOK_REGISTRATION: "invited",
      rules: { currency: { code: "EUR" }, payments: "none" },
    });
  });

  it.each([
    ["--kind site --backup none", "needs the addresses"],
    ["--kind site --origins https://a.example", "needs a backup"],
    ["--kind site --origins https://a.example/page", "without a path"],
    ["--kind site --origins https://a.example --stake 9", "from 10"],
    ["--kind site --origins https://a.example --backup none --currency EUR", "not for --kind site"],
    ["--coins gems", "only for --kind site"],
  ])("refuses %s", async (words, why) => {
    await expect(init([...words.split(" "), "--yes"])).rejects.toThrow(why);
  });

  const OPERATOR = "--kind operator --bankroll 900 --backup none";
  const ALL = "--name A --currency EUR --domain none --feeds none";
  it.each([
    ["--yes", false],
    ["", false],
    ["--yes", true],
    [ALL, true],
    ["", true],
    ["--yes --recommended", false],
  ])(
    "with %j and a terminal: %s, it leaves an operator's rules and guards to the nodes",
    async (words, isTTY) => {
      const [file, output] = [newFile(), new PassThrough()];
      const input = Object.assign(Readable.from(["\n\n\n\n"]), { isTTY });
      await initCommand(`${OPERATOR} ${words}`.trim().split(" "), withoutBook(file), { input, output }, file);
      expect(loaded(file)).toEqual({
        QUORUMBOOK_SITE_NAME: words === ALL ? "A" : "Quorumbook",
        QUORUMBOOK_NODES: "1",
        QUORUMBOOK_NO_BACKUP: "1",
        QUORUMBOOK_BANKROLL: "90000",
        QUORUMBOOK_FUND: "18000",
        QUORUMBOOK_RULES: '{"payments":"cashier","currency":{"code":"EUR","exponent":2}}',
      });
      expect(String(output.read(output.readableLength))).toMatch(
        /these settings:\n.*24 hours.*create-admin/s,
      );
    },
  );

  it("turns off only an operator's policies with --no-recommended", async () => {
    expect((await init(`${OPERATOR} --yes --no-recommended`.split(" "))).rules).toEqual({
      currency: { code: "EUR", exponent: 2 },
      payments: "cashier",
      oddsLadder: false,
      finalWithdrawals: false,
      archiveEarly: false,
      verifiedOnly: false,
      confirmLoosening: false,
      promptLimits: false,
      showNotices: false,
    });
  });

  it.each([
    [OPERATOR, true, "", undefined],
    [OPERATOR, true, "three\n1", "none"],
    [`${OPERATOR} --yes --admins 1`, false, "", "none"],
    ["--kind club", true, "", undefined],
    ["--kind club --yes --admins 2", false, "", "settle,void,bankroll"],
  ])(
    "with %s, a terminal: %s and the answer %j, the second admin is set to %j",
    async (words, isTTY, typed, setting) => {
      const [file, output] = [newFile(), new PassThrough()];
      const input = Object.assign(Readable.from([`Name\n${typed}\n`]), { isTTY });
      const others = "--currency EUR --domain none --feeds none --backup none";
      await initCommand(`${words} ${others}`.split(" "), withoutBook(file), { input, output }, file);
      expect(loaded(file)["QUORUMBOOK_SECOND_PERSON"]).toBe(setting);
    },
  );

  it.each([
    ["--currency EUR", true, "\nplenty\n0\n50,000.00", ["5000000", "1000000"]],
    ["--currency JPY", true, "7.000.001", ["7000001", "1400000"]],
    ["--currency EUR --bankroll 900", false, "", ["90000", "18000"]],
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
    ["--yes", { pick: "result", cap: 4 }],
    ["--yes --no-recommended", undefined],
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
    for (const words of ["--yes --no-recommended", `--yes ${OPERATOR}`])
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
    await expect(init([], "Name\nbank\n")).rejects.toThrow(/club, operator or site, not "bank"/);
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

  it("saves the file that --force replaces, with its permissions, and names a setting that it cannot keep", async () => {
    const file = newFile();
    const old = "QUORUMBOOK_SITE_NAME=A\nDATABASE_URL=mysql://book:hush#1@db/book\n";
    writeFileSync(file, old);
    chmodSync(file, 0o640);
    const { mode } = statSync(file);
    const said = await outputOfInit("--yes --force", file);
    const [, copy = ""] = /saved as (.+)\.$/m.exec(said) ?? [];
    expect([readFileSync(copy, "utf8"), statSync(copy).mode]).toEqual([old, mode]);
    expect(said).toContain("settings of the old one: DATABASE_URL.");
    expect(said).not.toContain("hush");
  });

  it("writes real money without a backup only if somebody types that", async () => {
    const file = newFile();
    const words = "--kind operator --bankroll 900 --admins 1 --currency EUR --domain none --feeds none".split(
      " ",
    );
    await expect(init([...words, "--yes"], "", file)).rejects.toThrow(/Add --backup.*--backup none/);
    const atTerminal = (typed: string) => {
      const input = Object.assign(Readable.from([typed]), { isTTY: true });
      return initCommand(words, withoutBook(file), { input, output: new PassThrough() }, file);
    };
    await expect(atTerminal("Name\n\n\n")).rejects.toThrow(/Add --backup/);
    await atTerminal("Name\n\nnone\n");
    expect(loaded(file)["QUORUMBOOK_NO_BACKUP"]).toBe("1");
    const place = `${file}-backup`;
    for (const more of [["--backup", place], []]) await init(["--force", "--yes", ...more], "", file);
    expect([loaded(file)["QUORUMBOOK_NO_BACKUP"], loaded(file)["QUORUMBOOK_BACKUP_URL"]]).toEqual([
      undefined,
      place,
    ]);
  });

  it("stops a script that names no bankroll for real money, and writes nothing", async () => {
    const file = newFile();
    await expect(init(["--kind", "operator", "--yes"], "", file)).rejects.toThrow(/Add --bankroll/);
    expect(existsSync(file)).toBe(false);
  });

  it.each([
    `${OPERATOR} --admins 1 --no-recommended --currency JPY --domain bets.example --feeds openfootball:de.1`,
    "--kind club --game score --currency GBP --feeds none --admins 2",
    "--kind club --no-recommended",
  ])("after %s, --force keeps all that is not repeated", async (words) => {
    const file = newFile();
    await init([...words.split(" "), "--yes", "--backup", join(file, "..", "far")], "", file);
    writeFileSync(file, "QUORUMBOOK_SMTP_URL='smtp://a:b#c@mail'\nQUORUMBOOK_BIND=10.0.0.7\n", { flag: "a" });
    const before = loaded(file);
    expect(before).toHaveProperty("QUORUMBOOK_BACKUP_URL");
    await init(["--force", "--yes", "--name", "B"], "", file);
    expect(loaded(file)).toEqual({ ...before, QUORUMBOOK_SITE_NAME: "B" });
    const input = Object.assign(Readable.from(["C\n\n\n\n\n\n"]), { isTTY: true });
    const feeds = ["--feeds", "none"];
    await initCommand(["--force", ...feeds], withoutBook(file), { input, output: new PassThrough() }, file);
    expect(loaded(file)).toEqual({ ...before, QUORUMBOOK_SITE_NAME: "C", QUORUMBOOK_FEEDS: undefined });
  });

  it("wants the bankroll again when --force changes the currency", async () => {
    const file = newFile();
    await init(`${OPERATOR} --yes`.split(" "), "", file);
    const words = ["--force", "--yes", "--currency", "JPY"];
    await expect(init(words, "", file)).rejects.toThrow(/Add --bankroll/);
    await init([...words, "--bankroll", "8000000"], "", file);
    expect(loaded(file)).toMatchObject({ QUORUMBOOK_BANKROLL: "8000000", QUORUMBOOK_FUND: "1600000" });
  });

  it("drops a club's habits when --force makes it an operator's book", async () => {
    const file = newFile();
    await init(["--yes", "--feeds", "none"], "", file);
    const words = `${OPERATOR} --yes`.split(" ");
    expect(await init([...words, "--force"], "", file)).toEqual(await init(words));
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

it("init saves DATABASE_URL, and says so", async () => {
  const [file, output, url] = [newFile(), new PassThrough(), "mysql://book:secret@db.example/book"];
  await initCommand(
    ["--yes"],
    { ...withoutBook(file), DATABASE_URL: url },
    { input: Readable.from([]), output },
    file,
  );
  expect(loaded(file)["DATABASE_URL"]).toBe(url);
  expect((await output.end().toArray()).join("")).toMatch(/which is saved in/);
});

it("QUORUMBOOK_BIND gives way to --host, to a domain and to the demonstration", () => {
  const hosts = [{}, { host: "127.0.0.1" }, { domain: "bets.example" }, { demo: true }].map(
    (options) => readSettings({ QUORUMBOOK_BIND: "0.0.0.0" }, options).host,
  );
  expect(hosts).toEqual(["0.0.0.0", undefined, undefined, undefined]);
  expect(() => readSettings({ QUORUMBOOK_BIND: "wifi" })).toThrow(/QUORUMBOOK_BIND is wifi/);
});
