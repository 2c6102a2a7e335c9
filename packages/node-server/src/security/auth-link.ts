// Requests from a node to auth-server's internal routes.

const ANSWER_MS_MAX = 4_000;

/** Posts JSON and returns the answer. Rejects if auth-server does not answer with success. */
export type PostToAuth = (
  path: "keys/check" | "audit" | "check" | "book" | "members" | "disabled" | "staff",
  body: object,
) => Promise<unknown>;

export type FetchFromAuth = (url: URL | string, init: RequestInit) => Promise<Response>;

/**
 * Asks the auth-server that answered last, and the next one if that fails or is unavailable. A request that runs out of
 * time fails, and the one after it goes elsewhere.
 *
 * @param servers without any, the request goes to its own address
 */
export function fetchFromAny(servers: readonly URL[] = []): FetchFromAuth {
  if (servers.length === 0) return (url, init) => fetch(url, init);
  let preferred = 0;
  return async (url, init) => {
    const { pathname, search } = new URL(url);
    for (let at = preferred, left = servers.length - 1; ; left -= 1) {
      const next = (at + 1) % servers.length;
      try {
        const answer = await fetch(new URL(pathname + search, servers[at]), init);
        if (answer.status !== 503 || left === 0) return answer;
        await answer.body?.cancel();
        preferred = next;
      } catch (error) {
        preferred = next;
        if (left === 0 || init.signal?.aborted === true) throw error;
      }
      at = next;
    }
  };
}

/** The internal routes have the same parent path as the list of revocations. */
export function authLink(
  revocationsUrl: URL,
  servers: readonly URL[] = [],
  ask = fetchFromAny(),
): PostToAuth {
  return async (path, body) => {
    const url = new URL(path, revocationsUrl);
    if (path !== "book" || servers.length < 2) return await post(ask, url, body);
    // Each server compares its accounts with the book before it serves.
    return await Promise.any(servers.map((one) => post(fetchFromAny(), new URL(url.pathname, one), body)));
  };
}

async function post(ask: FetchFromAuth, url: URL, body: object): Promise<unknown> {
  const answer = await ask(url, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(ANSWER_MS_MAX),
  });
  const text = await answer.text();
  if (!answer.ok) throw new Error(`${answer.url} answered ${answer.status}`);
  return JSON.parse(text) as unknown;
}
