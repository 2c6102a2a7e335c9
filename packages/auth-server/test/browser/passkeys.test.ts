// Tests passkeys in Chromium, to confirm what the other tests assume of their virtual device.
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assertDenied, SafetyViolation } from "@quorumbook/test-support";
import { chromium } from "playwright-core";
import { expect, it, onTestFinished } from "vitest";
import { readConfig } from "../../src/config.ts";
import { createAuthServer } from "../../src/serve.ts";
import { reportNewBook } from "../fixtures.ts";

const PROGRAMS = ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"];
const ACCOUNT = { username: "alice", password: "a-long-enough-secret" };

/**
 * Starts an auth-server with an empty page. Returns a URL with a host name, because passkeys do not work on IP
 * addresses.
 */
async function startServer(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-passkeys-"));
  await writeFile(join(folder, "index.html"), "<!doctype html><title>empty</title>");
  const config = readConfig({
    QUORUMBOOK_AUTH_DATA: join(folder, "data"),
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_WEB_ROOT: folder,
  });
  const onFatal = (error: Error) => {
    throw new SafetyViolation("crash", error.message, { cause: error });
  };
  const server = await createAuthServer({ config, logger: false, onFatal });
  await reportNewBook(server.app);
  const address = await server.app.listen({ host: "127.0.0.1", port: 0 });
  onTestFinished(async () => {
    await server.close();
    await rm(folder, { recursive: true });
  });
  return address.replace("127.0.0.1", "localhost");
}

/** The browser APIs that the page uses. Tests compile without DOM types. */
interface PasskeyBrowser {
  readonly navigator: {
    readonly credentials: Record<"create" | "get", (options: object) => Promise<{ toJSON(): object }>>;
  };
  readonly PublicKeyCredential: Record<
    "parseCreationOptionsFromJSON" | "parseRequestOptionsFromJSON",
    (options: object) => object
  >;
}

/** The fields of all answers below. */
interface Answered {
  readonly accessToken: string;
  readonly passkey: object;
  readonly recoveryCodes: readonly string[];
}

/** Runs in the page. Registers, adds a passkey, and logs in with it; answers each status and the passkey's name. */
async function registerAndLogIn(account: { username: string; password: string }) {
  const { navigator, PublicKeyCredential } = globalThis as unknown as PasskeyBrowser;
  const post = async (path: string, body: object, token?: string) => {
    const headers = {
      "content-type": "application/json",
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
    };
    const answer = await globalThis.fetch(`/api/auth/${path}`, {
      method: "POST",
      headers,
      body: JSON.stringify(body),
    });
    return { status: answer.status, body: (await answer.json()) as Answered };
  };
  const registered = await post("register", account);
  const token = registered.body.accessToken;
  const options = await post("passkeys/options", { currentPassword: account.password }, token);
  const created = await navigator.credentials.create({
    publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(options.body),
  });
  const passkey = created.toJSON();
  const added = await post("passkeys", { name: "this browser", passkey }, token);
  const first = await post("login", account);
  const signed = await navigator.credentials.get({
    publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(first.body.passkey),
  });
  const secondFactor = { passkey: signed.toJSON() };
  const second = await post("login", { ...account, secondFactor });
  return {
    statuses: [registered.status, options.status, added.status, first.status, second.status],
    codes: added.body.recoveryCodes.length,
  };
}

it("a browser creates a passkey and logs in with it", async () => {
  const executablePath =
    process.env["QUORUMBOOK_CHROMIUM"] ?? PROGRAMS.find((program) => existsSync(program));
  if (executablePath === undefined) throw new Error("needs Chromium: apt-get install chromium");
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const devices = await page.context().newCDPSession(page);
  await devices.send("WebAuthn.enable");
  await devices.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
  await page.goto(await startServer());
  const seen = await page.evaluate(registerAndLogIn, ACCOUNT);
  assertDenied(seen.statuses[3], 401, "a login without the passkey");
  expect(seen).toEqual({
    statuses: [201, 200, 201, 401, 200],
    codes: 10,
  });
});
