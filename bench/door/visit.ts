// The requests of which a visit to the page is made.
import { freshKey } from "../load/bettors.ts";
import type { HttpConnection, OnAnswer } from "../load/http-connection.ts";
import type { Matchday } from "./matchday.ts";

const LEGS = 3;
const STAKE = 100;
const COMMON_HEADERS =
  "Host: 127.0.0.1\r\nAccept: application/json\r\nAccept-Encoding: gzip, deflate, br\r\n";

/** A customer's session. Each renewal replaces both parts. */
export interface Login {
  cookie: string;
  token: string;
}

/** Like the page, it asks for answers that are at least as new as those that it has. */
export class Visit {
  readonly #connection: Pick<HttpConnection, "ask">;
  readonly #counts: { requests: number; lengths: Record<string, number> };
  #seenIndex = 0;

  constructor(
    connection: Pick<HttpConnection, "ask">,
    counts: { requests: number; lengths: Record<string, number> },
  ) {
    this.#connection = connection;
    this.#counts = counts;
  }

  get seenIndex(): number {
    return this.#seenIndex;
  }

  /** Reads the page itself, and the owner's name and colours. */
  async readFrame(): Promise<void> {
    for (const path of ["/", "/api/auth/site"]) await this.#ask(`GET ${path}`, 0);
  }

  /** @returns the new token. A bare server gives none, so the old one stays */
  async renew(login: Login): Promise<string> {
    const headers = `Cookie: ${login.cookie}\r\nContent-Length: 0\r\n`;
    await this.#ask("POST /api/auth/refresh", 0, headers, "", (_, body, head) => {
      Object.assign(login, loginIn(head.toString("latin1"), body.toString("latin1")));
    });
    return login.token;
  }

  /** The page reads the offer as a guest, whoever is signed in. @returns the log index of the outline */
  readFrontPage({ firstScreenPath }: Matchday): Promise<number> {
    return this.#ask(`GET ${firstScreenPath}`, this.#seenIndex);
  }

  /** The same as the page of 0.4.0 does it. */
  async readFrontPageInParts({ outlinePath, fixturesPath }: Matchday): Promise<number> {
    const before = this.#seenIndex;
    const outlineIndex = await this.#ask(`GET ${outlinePath}`, before);
    await this.#ask("GET /api/rules", before);
    const seenIndex = this.#seenIndex;
    await this.#ask(`GET ${fixturesPath}`, outlineIndex);
    for (const status of ["open", "suspended"])
      await this.#ask(`GET /api/games?limit=200&standalone=true&status=${status}`, seenIndex);
    return outlineIndex;
  }

  async readOwn(token: string): Promise<void> {
    await this.read("/api/account", token);
  }

  async read(path: string, token: string): Promise<void> {
    await this.#ask(`GET ${path}`, this.#seenIndex, `Authorization: Bearer ${token}\r\n`);
  }

  /** Every fourth number is a multiple. */
  bet(token: string, day: Matchday, number: number): Promise<void> {
    if (number % 4 !== 3) return this.betSingle(token, day, number);
    const legs = Array.from({ length: LEGS }, (_, leg) => ({
      picks: [pickOf(day, number, leg)],
      odds: day.odds,
    }));
    return this.#write("/api/multiples", token, { stake: STAKE, legs });
  }

  betSingle(token: string, day: Matchday, number: number): Promise<void> {
    const single = { ...pickOf(day, number, 0), stake: STAKE, odds: day.odds, accept: "better" };
    return this.#write("/api/bets", token, single);
  }

  async #write(path: string, token: string, fields: object): Promise<void> {
    const body = JSON.stringify(fields);
    const headers =
      `Authorization: Bearer ${token}\r\nIdempotency-Key: ${freshKey()}\r\n` +
      `Content-Type: application/json\r\nContent-Length: ${body.length}\r\n`;
    await this.#ask(`POST ${path}`, this.#seenIndex, headers, body);
  }

  /** @returns the log index of the answer */
  #ask(request: string, minIndex: number, headers = "", body = "", onAnswer?: OnAnswer): Promise<number> {
    const least = minIndex === 0 ? "" : `Book-Min-Index: ${minIndex}\r\n`;
    const text = `${request} HTTP/1.1\r\n${COMMON_HEADERS}${least}${headers}\r\n${body}`;
    return new Promise((resolve, reject) => {
      this.#connection.ask(text, (status, answer, head) => {
        if (status !== 200 && status !== 201) {
          reject(new Error(`${request} was answered with ${status}: ${answer.toString()}`));
          return;
        }
        const index = Number(/\nbook-index: (\d+)/i.exec(head.toString("latin1"))?.[1] ?? 0);
        this.#seenIndex = Math.max(this.#seenIndex, index);
        this.#counts.requests++;
        this.#counts.lengths[request] = answer.length;
        onAnswer?.(status, answer, head);
        resolve(index);
      });
    });
  }
}

function pickOf({ games }: Matchday, number: number, leg: number) {
  return { gameId: games[(7 * number + 11 * leg) % games.length], outcome: `opt${1 + ((number + leg) % 3)}` };
}

export function loginIn(headers: string, body: string): Login | undefined {
  const cookie = /quorumbook_refresh=[^;]+/.exec(headers)?.[0];
  const token = /"accessToken":"([^"]+)"/.exec(body)?.[1];
  return cookie === undefined || token === undefined ? undefined : { cookie, token };
}
