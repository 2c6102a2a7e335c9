// The operators' routes of a running cluster, as they are asked for over its entry point.
import { CommandError } from "../../lib/command-error.ts";

/** How long an answer may take, in ms: a node ends its own waits within 5 s, an entry point within 7. */
const ANSWER_MS = 15_000;

/** Who asks: a token, or a name and password to get one with. */
export interface Credentials {
  readonly token?: string;
  readonly username?: string;
  readonly password?: string;
}

export interface NodeRow {
  readonly nodeId: string;
  readonly role: "leader" | "follower" | "candidate" | "learner" | "unknown";
  readonly reachable: boolean;
  readonly lastIndex: number | null;
  readonly commitIndex: number | null;
  readonly appliedIndex: number | null;
  readonly lagMs: number | null;
  readonly digest: { readonly index: number; readonly value: string } | null;
}

export interface ClusterView {
  readonly nodeId: string;
  readonly leader: string | null;
  readonly term: number;
  readonly nodes: readonly NodeRow[];
}

/** Which node has a snapshot, and the last entry that it includes. */
export interface TakenSnapshot {
  readonly nodeId: string;
  readonly index: number;
}

/** A node's snapshot on its way. */
export interface OpenBackup {
  /** The last entry that it includes. */
  readonly index: number;
  readonly data: ReadableStream<Uint8Array>;
}

/** A refusal of the service, with its stable code. */
export class Refused extends CommandError {
  readonly code: string;
  readonly status: number;

  constructor(status: number, code: string, detail: string) {
    super(`${code}: ${detail}`);
    this.status = status;
    this.code = code;
  }
}

/** No answer in time, or an entry point's word that it had none: what became of the request is not known. */
export class OutcomeOpen extends CommandError {}

export class ClusterApi {
  readonly #url: URL;
  readonly #credentials: Credentials;
  #token: string | undefined;
  /** On the clock of `performance`, in ms; a token that was given is never renewed. */
  #renewAt = Infinity;

  constructor(url: URL, credentials: Credentials) {
    this.#url = url;
    this.#credentials = credentials;
    this.#token = credentials.token;
  }

  /** Gets the token, for whoever has to know before a request whether there is one. */
  async signIn(): Promise<string> {
    if (this.#token !== undefined && performance.now() < this.#renewAt) return this.#token;
    const { username, password } = this.#credentials;
    if (username === undefined || password === undefined) {
      throw new CommandError(
        "this needs an operator: set QUORUMBOOK_TOKEN, or QUORUMBOOK_USER and QUORUMBOOK_PASSWORD",
      );
    }
    const answer = (await this.#json("POST", "/api/auth/login", false, { username, password })) as {
      accessToken: string;
      expiresIn: number;
    };
    this.#token = answer.accessToken;
    // At half its life: a command may wait for longer than that.
    this.#renewAt = performance.now() + answer.expiresIn * 500;
    return answer.accessToken;
  }

  cluster(): Promise<ClusterView> {
    return this.#json("GET", "/api/cluster", false) as Promise<ClusterView>;
  }

  addLearner(nodeId: string, address: string): Promise<ClusterView> {
    return this.#json("POST", "/api/cluster/learners", true, { nodeId, address }) as Promise<ClusterView>;
  }

  promote(nodeId: string): Promise<ClusterView> {
    const path = `/api/cluster/members/${encodeURIComponent(nodeId)}/promote`;
    return this.#json("POST", path, true, {}) as Promise<ClusterView>;
  }

  remove(nodeId: string): Promise<ClusterView> {
    const path = `/api/cluster/members/${encodeURIComponent(nodeId)}`;
    return this.#json("DELETE", path, true) as Promise<ClusterView>;
  }

  transferLeadership(nodeId: string): Promise<ClusterView> {
    return this.#json("POST", "/api/cluster/leader", true, { nodeId }) as Promise<ClusterView>;
  }

  raiseVersion(version: number): Promise<ClusterView> {
    return this.#json("POST", "/api/cluster/version", true, { version }) as Promise<ClusterView>;
  }

  /**
   * Answers once it is durable, which a large one is only after an entry point has given up.
   *
   * @param minIndex what it has to include: a node that is behind waits until it has that
   * @throws OutcomeOpen where it may be on its way
   */
  takeSnapshot(minIndex: number): Promise<TakenSnapshot> {
    const headers = { "book-min-index": String(minIndex) };
    return this.#json("POST", "/api/cluster/snapshot", true, {}, headers) as Promise<TakenSnapshot>;
  }

  /** The latest snapshot of each node that has one, as far as the answering node knows. */
  async snapshots(): Promise<readonly TakenSnapshot[]> {
    const { nodes } = (await this.#json("GET", "/api/cluster/figures", true)) as {
      readonly nodes: readonly { readonly nodeId: string; readonly snapshotIndex: number | null }[];
    };
    return nodes.flatMap(({ nodeId, snapshotIndex }) =>
      snapshotIndex === null ? [] : [{ nodeId, index: snapshotIndex }],
    );
  }

  /** A snapshot that includes the entry `minIndex`. The stream has its own end: a cut one is damaged. */
  async backup(minIndex: number): Promise<OpenBackup> {
    const headers = { "book-min-index": String(minIndex) };
    const response = await this.#ask("GET", "/api/cluster/backup", true, { headers });
    if (!response.ok) throw await refusalOf(response);
    if (response.body === null) throw new CommandError("the backup is empty");
    return { index: Number(response.headers.get("book-index")), data: response.body };
  }

  async #json(
    method: string,
    path: string,
    signedIn: boolean,
    body?: object,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<unknown> {
    const response = await this.#ask(method, path, signedIn, {
      headers: { ...headers, ...(body !== undefined && { "content-type": "application/json" }) },
      ...(body !== undefined && { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    if (!response.ok) throw await refusalOf(response);
    return response.json();
  }

  async #ask(method: string, path: string, signedIn: boolean, request: RequestInit): Promise<Response> {
    const headers = new Headers(request.headers);
    if (signedIn) headers.set("authorization", `Bearer ${await this.signIn()}`);
    const url = new URL(path, this.#url);
    try {
      return await fetch(url, { ...request, method, headers });
    } catch (error) {
      const { cause, name, message } = error as Error;
      const why = cause instanceof Error ? cause.message : message;
      const Failure = name === "TimeoutError" ? OutcomeOpen : CommandError;
      throw new Failure(`${url.origin} does not answer: ${why}`, undefined, { cause: error });
    }
  }
}

async function refusalOf(response: Response): Promise<CommandError> {
  const text = await response.text();
  if (!(response.headers.get("content-type") ?? "").startsWith("application/problem+json")) {
    const Failure = response.status === 502 || response.status === 504 ? OutcomeOpen : CommandError;
    return new Failure(
      `status ${response.status}: ${text.slice(0, 200)}; what became of the request is not known`,
    );
  }
  const { code, detail, title } = JSON.parse(text) as { code: string; detail?: string; title: string };
  return new Refused(response.status, code, detail ?? title);
}
