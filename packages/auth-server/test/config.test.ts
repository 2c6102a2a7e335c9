import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { ConfigError } from "@quorumbook/server-kit";
import { describe, expect, it, onTestFinished } from "vitest";
import { readConfig } from "../src/config.ts";

const NEEDED = { QUORUMBOOK_AUTH_PORT: "8081", QUORUMBOOK_AUTH_DATA: "/data" };

function refusal(env: Record<string, string>): ConfigError {
  try {
    readConfig({ ...NEEDED, ...env });
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
  throw new Error("the configuration was taken");
}

describe("the configuration", () => {
  it("needs a port and a folder, and has a value for all else", () => {
    expect(readConfig({ ...NEEDED, QUORUMBOOK_HOST: "" })).toEqual({
      host: "127.0.0.1",
      port: 8081,
      apiOrigins: [],
      backupKeys: [],
      awaitsBook: false,
      dataDir: "/data",
      databaseUrl: undefined,
      admin: undefined,
      issuer: "quorumbook",
      audience: "quorumbook",
      accessLifetime: 900,
      sessionIdle: 2_592_000,
      realMoneySessionIdle: 1_800,
      sessionLifetime: 2_592_000,
      rateLimit: 1,
      adminsNeedSecondFactor: false,
      adminsMayPromote: true,
      paymentsNeedTwo: false,
      registration: "open",
      mail: undefined,
      provider: undefined,
      site: { name: "Quorumbook", showNames: false },
      pageOrigin: undefined,
      passwordLengthMin: 10,
      hsts: "max-age=63072000; includeSubDomains",
      registrations: 20,
      news: { bookUrl: undefined, origins: [], everyMs: 15_000 },
      webRoot: undefined,
      trustedProxies: [],
      logLevel: "info",
    });
  });

  it("takes further hosts for news as origins, and repeats no webhook that was given in their place", () => {
    const { news } = readConfig({
      ...NEEDED,
      QUORUMBOOK_NEWS_HOSTS: "https://Push.example/, http://127.0.0.1:9",
    });
    expect(news.origins).toEqual(["https://push.example", "http://127.0.0.1:9"]);
    for (const host of ["push.example", "https://chat.example/secret", "ftp://push.example"])
      expect(refusal({ QUORUMBOOK_NEWS_HOSTS: host }).message).toMatch(/^QUORUMBOOK_NEWS_HOSTS(?!.*secret)/);
  });

  it("accepts a relative folder for the web app", async () => {
    const folder = await mkdtemp(join(tmpdir(), "quorumbook-web-"));
    onTestFinished(() => rm(folder, { recursive: true }));
    await writeFile(join(folder, "index.html"), "");
    const config = readConfig({ ...NEEDED, QUORUMBOOK_WEB_ROOT: relative(process.cwd(), folder) });
    expect(config.webRoot).toBe(folder);
  });

  it("can leave subdomains out of HSTS, or ask for the preload lists", () => {
    expect(readConfig({ ...NEEDED, QUORUMBOOK_HSTS: "host" }).hsts).toBe("max-age=63072000");
    expect(readConfig({ ...NEEDED, QUORUMBOOK_HSTS: "preload" }).hsts).toMatch(/includeSubDomains; preload$/);
  });

  it("holds the first admin to the configured length of passwords", () => {
    const env = { ...NEEDED, QUORUMBOOK_PASSWORD_LENGTH: "15", QUORUMBOOK_ADMIN: "boss:a:long:secret" };
    expect(() => readConfig(env)).toThrow("at least 15");
  });

  it("takes a first admin whose password has a colon", () => {
    const config = readConfig({ ...NEEDED, QUORUMBOOK_ADMIN: "boss:a:long:secret" });
    expect(config.admin).toEqual({ username: "boss", password: "a:long:secret" });
  });

  it.each([
    ["QUORUMBOOK_AUTH_PORT", ""],
    ["QUORUMBOOK_AUTH_PORT", "65536"],
    ["QUORUMBOOK_AUTH_PORT", "80a"],
    ["QUORUMBOOK_AUTH_DATA", ""],
    ["QUORUMBOOK_HOST", "no host!"],
    ["QUORUMBOOK_ADMIN", "boss"],
    ["QUORUMBOOK_ADMIN", "b:a-long-secret"],
    ["QUORUMBOOK_ADMIN", "boss:short"],
    ["QUORUMBOOK_ADMIN", "boss:password123"],
    ["QUORUMBOOK_PASSWORD_LENGTH", "9"],
    ["QUORUMBOOK_HSTS", "1"],
    ["QUORUMBOOK_ACCESS_TTL", "0"],
    ["QUORUMBOOK_ACCESS_TTL", "86401"],
    ["QUORUMBOOK_ACCESS_TTL", "15m"],
    ["QUORUMBOOK_RATE_LIMIT", "-1"],
    ["QUORUMBOOK_RATE_LIMIT", "much"],
    ["QUORUMBOOK_WEB_ROOT", "/nowhere"],
    ["QUORUMBOOK_TRUSTED_PROXIES", "10.0.0.1,proxy"],
    ["QUORUMBOOK_TRUSTED_PROXIES", "10.0.0.0/33"],
    ["QUORUMBOOK_LOG_LEVEL", "loud"],
    ["DATABASE_URL", "postgres://u:p@h/d"],
    ["DATABASE_URL", "mysql://u:p@h"],
    ["DATABASE_URL", "nonsense"],
  ])("names %s when it is %j", (variable, value) => {
    const error = refusal({ [variable]: value });
    expect(error.variable).toBe(variable);
    expect(error.message).toMatch(new RegExp(`^${variable}: `));
  });

  it.each([
    ["DATABASE_URL", "mysql://book:100%sure@db/book"],
    ["DATABASE_URL", "mysql://book:sure%ab@db/book"],
    ["DATABASE_URL", "mysql://bo%k:sure@db/book"],
    ["QUORUMBOOK_SMTP_URL", "smtp://book:100%sure§@mail:587"],
    ["QUORUMBOOK_SMTP_URL", "smtp://book:100%sure@home@mail:587"],
  ])("says how to write a percent sign in %s=%s", (variable, value) => {
    const { message } = refusal({ [variable]: value, QUORUMBOOK_MAIL_FROM: "book@bets.example" });
    expect(message).toMatch(new RegExp(`^${variable}: .* write % as %25`));
    expect(message).not.toContain("sure");
  });

  it("repeats no secret in a message", () => {
    expect(refusal({ QUORUMBOOK_ADMIN: "my-only-secret" }).message).not.toContain("secret");
    expect(refusal({ QUORUMBOOK_ADMIN: "boss:hunter2" }).message).not.toContain("hunter2");
    expect(refusal({ DATABASE_URL: "mysql://root:hunter2@/x" }).message).not.toContain("hunter2");
  });
});
