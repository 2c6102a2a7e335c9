// A client for the operators' routes of a running cluster.
import type { Archive } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { KeptLogin } from "./kept-login.ts";

/** Longer than the servers' own limits: 5 s in a node, 7 s in the entry point. */
const ANSWER_MS = 15_000;
/** A node may have to fetch a file of the archive before it sends it. */
const FILE_MS = 300_000;

/** A token, a name and password to get one, or the login that `quorumbook login` has kept. */
export interface Credentials {
  readonly token?: string;
  readonly username?: string;
  readonly password?: string;
  readonly loginFolder?: string;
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
  /** These three are missing if the node has not reported them, or runs an older release. */
  readonly release?: string;
  readonly bookVersionMax?: number;
  readonly filesMissing?: number;
  /** Only on a leader with a continuous backup. */
  readonly backup?: { readonly ageMs: Readonly<Record<string, number>>; readonly failing: boolean };
}

export interface ClusterView {
  readonly nodeId: string;
  readonly leader: string | null;
  readonly term: number;
  readonly bookVersion?: number;
  readonly nodes: readonly NodeRow[];
}

/** Which node has a snapshot, and the last entry that it includes. */
export interface TakenSnapshot {
  readonly nodeId: string;
  readonly index: number;
}

/** A snapshot that is being downloaded. */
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

/** The request timed out, here or in the entry point. Its outcome is unknown. */
export class OutcomeUnknown extends CommandError {}

export class ClusterApi {
  readonly #url: URL;
  readonly #credentials: Credentials;
  readonly #kept: KeptLogin | undefined;
  #token: string | undefined;
  /** In `performance.now()` time. A token from the environment is never renewed. */
  #renewAt = Infinity;

  constructor(url: URL, credentials: Credentials) {
    this.#url = url;
    this.#credentials = credentials;
    this.#token = credentials.token;
    this.#kept =
      credentials.loginFolder === undefined ? undefined : new KeptLogin(url, credentials.loginFolder);
  }

  /** Whether there is nothing to sign in with. */
  get isGuest(): boolean {
    const { token, username, password } = this.#credentials;
    return (token ?? username ?? password ?? this.#kept?.username) === undefined;
  }

  /** Returns the token, and signs in first if necessary. */
  async signIn(): Promise<string> {
    if (this.#token !== undefined && performance.now() < this.#renewAt) return this.#token;
    const { username, password } = this.#credentials;
    const keptName = this.#kept?.username?.toLowerCase();
    if (this.#kept && keptName !== undefined && keptName === (username?.toLowerCase() ?? keptName))
      return await this.#kept.token();
    if (username === undefined || password === undefined) {
      throw new CommandError(
        `you are not signed in: run ${typedCommand("login")}, or set QUORUMBOOK_TOKEN, or QUORUMBOOK_USER and QUORUMBOOK_PASSWORD`,
      );
    }
    const answer = (await this.#json("POST", "/api/auth/login", false, { username, password })) as {
      accessToken: string;
      expiresIn: number;
    };
    this.#token = answer.accessToken;
    // Renew after half its lifetime: a command can run longer than a token lasts.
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
   * The node answers when the snapshot is durable. For a large book, the entry point times out first.
   *
   * @param minIndex the entry that it must include; a lagging node waits for it
   * @throws OutcomeUnknown if the node may still be writing it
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

  /** A snapshot that includes the entry `minIndex`. It has an end mark, so a reader detects a cut stream. */
  async backup(minIndex: number): Promise<OpenBackup> {
    const headers = { "book-min-index": String(minIndex) };
    const response = await this.#ask("GET", "/api/cluster/backup", true, { headers });
    if (!response.ok) throw await refusalOf(response);
    if (response.body === null) throw new CommandError("the backup is empty");
    return { index: Number(response.headers.get("book-index")), data: response.body };
  }

  /** Encrypted. Undefined if the servers have no backup key, or are of an older release. */
  async secret(part: "accounts" | "keys"): Promise<ReadableStream<Uint8Array> | undefined> {
    const response = await this.#ask("GET", `/api/cluster/backup/${part}`, true, {});
    if (response.status === 200) return response.body ?? undefined;
    if (response.status !== 204 && response.status !== 404) throw await refusalOf(response);
    await response.body?.cancel();
    return undefined;
  }

  /** @param minIndex the entry that the answer must include */
  archive(minIndex = 0): Promise<Archive> {
    const headers = { "book-min-index": String(minIndex) };
    return this.#json("GET", "/api/cluster/archive", true, undefined, headers) as Promise<Archive>;
  }

  /**
   * Unchecked.
   *
   * @param minIndex an entry at which the book had the segment
   */
  async archiveFile(number: number, minIndex: number): Promise<ReadableStream<Uint8Array>> {
    const response = await this.#ask("GET", `/api/cluster/archive/${number}`, true, {
      headers: { "book-min-index": String(minIndex) },
      signal: AbortSignal.timeout(FILE_MS),
    });
    if (!response.ok) throw await refusalOf(response);
    if (response.body === null) throw new CommandError("the file is empty");
    return response.body;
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
    headers.set("book-details", "1");
    if (signedIn) headers.set("authorization", `Bearer ${await this.signIn()}`);
    const url = new URL(path, this.#url);
    try {
      return await fetch(url, { ...request, method, headers });
    } catch (error) {
      const { cause, name, message } = error as Error;
      const why = cause instanceof Error ? cause.message : message;
      const Failure = name === "TimeoutError" ? OutcomeUnknown : CommandError;
      throw new Failure(`${url.origin} does not answer: ${why}`, undefined, { cause: error });
    }
  }
}

async function refusalOf(response: Response): Promise<CommandError> {
  const text = await response.text();
  if (!(response.headers.get("content-type") ?? "").startsWith("application/problem+json")) {
    const Failure = response.status === 502 || response.status === 504 ? OutcomeUnknown : CommandError;
    return new Failure(
      `status ${response.status}: ${text.slice(0, 200)}; the outcome of the request is unknown`,
    );
  }
  const { code, detail, title } = JSON.parse(text) as { code: string; detail?: string; title: string };
  if (code === "second_factor_required") {
    return new Refused(
      response.status,
      code,
      `This account has a passkey. Confirm on the page instead: ${typedCommand("login")}`,
    );
  }
  return new Refused(response.status, code, detail ?? title);
}
