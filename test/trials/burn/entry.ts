// Requests to the entry point.
import { randomUUID } from "node:crypto";
import { Agent, request } from "node:http";
import { HOST } from "@quorumbook/system";
import { until } from "@quorumbook/system/command";
import { testFetch } from "@quorumbook/test-support";

const PATIENCE_MS = 60_000;

export interface Ask {
  readonly token?: string | undefined;
  readonly method?: "PUT" | "PATCH" | "DELETE";
  /** With a body, the request is a POST, unless it has a method. */
  readonly body?: object;
  readonly key?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Answer {
  readonly status: number;
  readonly body: Record<string, unknown>;
  readonly bookId: string;
  /** The log index of the command. */
  readonly index: number;
}

export class Entry {
  readonly #port: number;
  readonly #agent = new Agent({ keepAlive: true });

  constructor(port: number) {
    this.#port = port;
  }

  /** Undefined if no whole answer came. */
  async once(path: string, ask: Ask): Promise<Answer | undefined> {
    const answer = await testFetch(`http://${HOST}:${this.#port}${path}`, requestOf(ask)).catch(
      () => undefined,
    );
    const text = await answer?.text().catch(() => undefined);
    if (answer === undefined || text === undefined) return undefined;
    return answerOf(answer.status, Object.fromEntries(answer.headers), text);
  }

  /** The same for the load, which shares the cores with the nodes. Node's plain client costs less than `fetch`. */
  onceCheaply(path: string, ask: Ask): Promise<Answer | undefined> {
    const { method, headers, body } = requestOf(ask);
    return new Promise((resolve) => {
      request({ host: HOST, port: this.#port, agent: this.#agent, path, method, headers }, (answer) => {
        let text = "";
        answer.on("data", (chunk) => (text += String(chunk))).on("error", () => resolve(undefined));
        answer.on("end", () => resolve(answerOf(answer.statusCode ?? 0, answer.headers, text)));
      })
        .on("error", () => resolve(undefined))
        .end(body);
    });
  }

  /** Repeats a request under one key until it is decided. */
  async decided(path: string, ask: Ask = {}): Promise<Answer> {
    const keyed = { key: randomUUID(), ...ask };
    const answer = await until(async () => {
      const found = await this.once(path, keyed);
      return found !== undefined && found.status < 500 && found;
    }, PATIENCE_MS);
    if (!answer) throw new Error(`${path} got no answer`);
    return answer;
  }

  /** @throws Error if the request is refused */
  async accepted(path: string, ask: Ask = {}): Promise<Answer> {
    const answer = await this.decided(path, ask);
    if (answer.status >= 300) throw new Error(`${path} was refused: ${JSON.stringify(answer.body)}`);
    return answer;
  }

  /** The node that answers may not have the last acknowledged bet yet, unless the read is linearizable. */
  async read(path: string, token?: string): Promise<Answer["body"]> {
    return (await this.accepted(`${path}?consistency=linearizable`, { token })).body;
  }

  async signIn(how: "register" | "login", username: string, password: string): Promise<string> {
    const { body } = await this.accepted(`/api/auth/${how}`, { body: { username, password } });
    return body["accessToken"] as string;
  }

  close(): void {
    this.#agent.destroy();
  }
}

function requestOf({ token, body, method: given, headers: more, key = randomUUID() }: Ask) {
  const headers = {
    ...more,
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
    ...(body && { "content-type": "application/json", "idempotency-key": key }),
  };
  const method = given ?? (body ? "POST" : "GET");
  return { method, headers, ...(body && { body: JSON.stringify(body) }) };
}

function answerOf(status: number, headers: Readonly<Record<string, unknown>>, text: string): Answer {
  return {
    status,
    body: JSON.parse(text || "{}") as Answer["body"],
    bookId: String(headers["book-id"]),
    index: Number(headers["book-command-index"]),
  };
}
