// The connection that the commands of traders and support share. It turns refusals into errors for the terminal.
import { setTimeout as wait } from "node:timers/promises";
import { type Answer, Commands, type HttpClient, newKey, type Page, untilDecided } from "@quorumbook/client";
import { decimalText } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "../online/connection.ts";
import { refusalOf } from "../online/refused.ts";
import { sendApproved } from "./approvals.ts";

/** How long a request is repeated while its outcome is unknown. An election takes about a second. */
const REPEAT_MS = 30_000;

export type Request<Value> = (commands: Commands, key: string) => Promise<Answer<Value>>;

export interface DeskOptions {
  /** A guest can read fixtures and rules. */
  readonly api: Connection;
  /** From the first admin's requests, where an action needs two people. Each approves one request. */
  readonly approvals: readonly string[];
  readonly printsJson: boolean;
  /** Called once if the key ends soon. */
  readonly warn?: (line: string) => void;
}

export class Desk {
  readonly commands: Commands;
  /** For a request with its own retries or time limit. */
  readonly http: HttpClient;
  readonly printsJson: boolean;
  /** Decimals of the book's currency. */
  readonly decimals: number;

  private constructor(commands: Commands, http: HttpClient, decimals: number, printsJson: boolean) {
    this.commands = commands;
    this.http = http;
    this.printsJson = printsJson;
    this.decimals = decimals;
  }

  static async open({ api, approvals, printsJson, warn }: DeskOptions): Promise<Desk> {
    let hasWarned = false;
    const send = async (path: string, init: RequestInit): Promise<Response> => {
      const response = await sendApproved((more) => api.fetch(path, more), path, init, approvals);
      const keyEndsAt = response.headers.get("book-key-ends");
      if (keyEndsAt !== null && !hasWarned)
        warn?.(`Warning: this API key expires at ${keyEndsAt}. Create a new one.`);
      hasWarned ||= keyEndsAt !== null;
      return response;
    };
    const http = api.client({ fetch: send });
    // Later reads then include what the previous command wrote, whichever node answers them.
    await http.get("/api/games?limit=1&consistency=linearizable");
    const commands = new Commands(http, newKey);
    const rules = await commands.rules();
    if (rules.ok) return new Desk(commands, http, rules.value.currency.exponent, printsJson);
    if (rules.problem.status !== 0) throw refusalOf(rules.problem);
    throw new CommandError(`${api.url.origin} does not respond. Start the system, or name it with --url`);
  }

  /** Minor units as people write them. */
  money(units: number): string {
    return decimalText(units, this.decimals);
  }

  /** Repeats the request under one key until it is decided. @throws Refused */
  async ask<Value>(request: Request<Value>): Promise<Value> {
    const key = newKey();
    const deadline = performance.now() + REPEAT_MS;
    const decision = await untilDecided(
      () => request(this.commands, key),
      { wait, random: Math.random },
      { shouldRetry: () => performance.now() < deadline },
    );
    if (decision.type === "accepted") return decision.value;
    if (decision.type === "refused") throw refusalOf(decision.problem);
    const { code, detail } = decision.problem;
    throw new CommandError(`${code}: ${detail}. The outcome is unknown: check it before you try again`);
  }

  /** The items of a list, over as many pages as it takes. */
  async list<Item>(
    page: (commands: Commands, cursor: string | null) => Promise<Answer<Page<Item>>>,
    limit = Infinity,
  ): Promise<Item[]> {
    const items: Item[] = [];
    let cursor: string | null = null;
    do {
      const from: string | null = cursor;
      const next: Page<Item> = await this.ask((commands) => page(commands, from));
      items.push(...next.items);
      cursor = next.nextCursor;
    } while (cursor !== null && items.length < limit);
    return items.slice(0, limit);
  }
}
