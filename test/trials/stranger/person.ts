// What the manual asks people to do in their browser, as the requests that the page sends.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { type Program, testFetch, waitFor } from "@quorumbook/test-support";
import { VirtualDevice } from "../../../packages/auth-server/test/virtual-device.ts";

const GATEWAY = "http://127.0.0.1:8080";
const PASSWORD = "a quiet harbour at dawn";

interface Session {
  readonly accessToken: string;
  readonly passkey: { readonly challenge: string };
}

export class Person {
  readonly #credentials: { readonly username: string; readonly password: string };
  #token: string | undefined;

  constructor(username: string, password = PASSWORD) {
    this.#credentials = { username, password };
  }

  /** The admin whose password a command has printed. */
  static from(output: string, username = "admin"): Person {
    return new Person(
      username,
      /password:? (\S+)/.exec(output)?.[1] ?? assert.fail(`no password in: ${output}`),
    );
  }

  /** Retries under one idempotency key while the book is not available. */
  async call<Value>(path: string, body?: object, refusal?: number): Promise<Value> {
    const request = {
      headers: {
        ...(this.#token !== undefined && { authorization: `Bearer ${this.#token}` }),
        ...(body && { "content-type": "application/json", "idempotency-key": randomUUID() }),
      },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
      // Each path has another book at the same address.
      mayLag: true,
    };
    const response = await waitFor(`${path} responds`, async () => {
      const one = await testFetch(`${GATEWAY}/api/${path}`, request);
      return one.status < 500 && one.status !== 429 && one;
    });
    const text = await response.text();
    assert(response.ok || response.status === refusal, `${path}: ${response.status} ${text}`);
    return JSON.parse(text || "{}") as Value;
  }

  async enter(how: "login" | "register", more: object = {}): Promise<this> {
    this.#token = (await this.call<Session>(`auth/${how}`, { ...this.#credentials, ...more })).accessToken;
    return this;
  }

  /** Adds a passkey for the site at this origin, and signs in with it. */
  async addPasskey(origin: string): Promise<void> {
    const device = new VirtualDevice(origin);
    const options = await this.call<Session["passkey"]>("auth/passkeys/options", this.#confirmation());
    await this.call("auth/passkeys", { name: "Phone", passkey: device.create(options) });
    const { passkey } = await this.call<Session>("auth/login", this.#credentials, 401);
    await this.enter("login", { secondFactor: { passkey: device.sign(passkey) } });
  }

  /** Confirms the code that `quorumbook login` shows. */
  async confirm(login: Program): Promise<Program> {
    await this.call("auth/terminal/confirm", {
      code: await login.says(/the code (\S+)/),
      ...this.#confirmation(),
    });
    return login;
  }

  /** Stakes 10.00 on a game's first answer. @returns the bet's id */
  async bet(gameId: number): Promise<number> {
    const bet = { gameId, outcome: "opt1", stake: 1_000, odds: 1.01, accept: "any" };
    return (await this.call<{ bet: { id: number } }>("bets", bet)).bet.id;
  }

  async expectWin(betId: number): Promise<void> {
    await waitFor("the bet is paid", async () => {
      const { status } = await this.call<{ status: string }>(`bets/${betId}?consistency=linearizable`);
      return status === "won";
    });
  }

  #confirmation(): object {
    return { currentPassword: this.#credentials.password };
  }
}
