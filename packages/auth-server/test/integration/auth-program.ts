// The real program as its own process.
import { assertNo, type Ended, Program, runToEnd, testFetch } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { expect } from "vitest";

type Environment = Readonly<Record<string, string>>;

export const AUTH = [process.execPath, builtProgram("auth")] as const;

/** Runs a command to its end. */
export function run(args: readonly string[], env: Environment, input = ""): Promise<Ended> {
  return runToEnd([...AUTH, ...args], { env, input });
}

export interface RunningServer {
  readonly url: string;
  post(path: string, body: unknown, headers?: Environment): Promise<Response>;
  get(path: string, headers?: Environment): Promise<Response>;
  /** Sends the signal. Returns the exit code, or null if the signal killed the process. */
  end(signal: NodeJS.Signals): Promise<number | null>;
}

/** Starts the server and waits until it listens. */
export async function serve(env: Environment): Promise<RunningServer> {
  const server = new Program(AUTH, { env: { QUORUMBOOK_AUTH_PORT: "0", ...env } });
  const url = await server.says(/Server listening at (http:[^"]+)"/);
  // A server without customers takes no sign-up until a node has reported the book.
  if (env["QUORUMBOOK_AWAIT_BOOK"] !== "1")
    await testFetch(`${url}/internal/book`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ customers: [], lacksLeader: true }),
    });
  return {
    url,
    post: (path, body, headers = {}) =>
      testFetch(url + path, {
        method: "POST",
        headers: { ...(body !== undefined && { "content-type": "application/json" }), ...headers },
        ...(body !== undefined && { body: JSON.stringify(body) }),
      }),
    get: (path, headers = {}) => testFetch(url + path, { headers }),
    end: (signal) => server.stop(signal),
  };
}

/** Checks the answer to a password or a cookie that the server has acknowledged before. Only a 401 shows a loss. */
export function expectKept({ status }: Response, what: string): void {
  assertNo("lost or doubled write", () => expect(status, what).not.toBe(401));
  expect(status, what).toBe(200);
}
