// What a caller in plain JavaScript can get wrong before a request leaves. The servers check everything inside a request.
// A request with a mistake is refused as a value, as the servers refuse it. Only a mistake in the set-up throws.
import type { Problem } from "./problem.ts";
import type { TokenSupplier } from "./supplied-token.ts";

const EXAMPLE = 'new QuorumbookClient({ url: "http://127.0.0.1:8080" })';

/** Other clients have these options. */
const LOOK_ALIKES = new Map([
  ["apiKey", "Call it key."],
  ["password", "Call await client.login(username, password)."],
  ["timeout", "Call it timeoutMs."],
]);

const HANDLERS = [
  "onPublic",
  "onShown",
  "onPersonal",
  "onState",
  "onAuthenticated",
  "onIndex",
  "onServerTime",
  "onStateChanged",
  "onRefused",
  "onUnreachable",
];

interface Options {
  readonly url: string;
  readonly key: string | undefined;
  readonly token: TokenSupplier | undefined;
  readonly timeoutMs: number | undefined;
}

/**
 * Returns the options as they were meant: `location` is an address, and a setting from the environment is text.
 *
 * @throws TypeError or RangeError that names the option
 */
export function checkedOptions(options: unknown): Options {
  if (!isRecord(options) || options instanceof URL)
    throw wrong("The options", `an object, as in ${EXAMPLE}`, options);
  const { url, key: givenKey, token, timeoutMs: limit } = options;
  // A key may come from a file, as a Buffer.
  const key = givenKey instanceof Uint8Array ? new TextDecoder().decode(givenKey) : (givenKey ?? undefined);
  const timeoutMs = typeof limit === "string" && Number(limit) > 0 ? Number(limit) : limit;
  if (url === undefined) throw new TypeError(`The option url is missing. Write ${EXAMPLE}.`);
  const address = checkedUrl(url);
  if (key !== undefined && typeof key !== "string")
    throw new TypeError(`key must be the text of a program's key (qbk_…), not of the type ${typeof key}.`);
  // No header can hold such a key, and a bet would be sent again for ever.
  if (typeof key === "string" && /[\n\r\u0100-\uffff]/.test(key.trim()))
    throw new TypeError(
      "key has a line break, or a character such as “…”. Copy the whole key (qbk_…) again.",
    );
  if (timeoutMs !== undefined && typeof timeoutMs !== "number")
    throw wrong("timeoutMs", "a number of milliseconds", timeoutMs);
  if (timeoutMs !== undefined && !(timeoutMs > 0))
    throw new RangeError(`timeoutMs must be above 0, not ${timeoutMs}. Use Infinity for no limit.`);
  if (token !== undefined && (typeof token !== "function" || key !== undefined))
    throw new TypeError(
      "token must be a function that returns the token of a site's user, and cannot go with key. Give a program's key as key, or call login.",
    );
  checkNames("QuorumbookClient", options, ["url", "key", "token", "timeoutMs"], LOOK_ALIKES);
  return { url: address, key, token: token as TokenSupplier | undefined, timeoutMs };
}

/** @throws TypeError for an option that is not among `names` */
export function checkNames(
  method: string,
  options: object,
  names: readonly string[],
  remedies?: ReadonlyMap<string, string>,
): void {
  const [unknown] =
    Object.entries(options).find(([name, value]) => value !== undefined && !names.includes(name)) ?? [];
  if (unknown !== undefined)
    throw new TypeError(
      `${method} has no option ${shown(unknown)}. ${remedies?.get(unknown) ?? `It takes ${names.join(", ")}.`}`,
    );
}

export function checkedUrl(url: unknown): string {
  const text = isRecord(url) && "toString" in url ? (url as { toString(): string }).toString() : url;
  if (typeof text === "string" && /^\s*(?:http|ws)s?:/i.test(text) && isUrl(text)) return text;
  throw wrong("url", 'an address with its scheme, such as "http://127.0.0.1:8080"', url);
}

function isUrl(text: string): boolean {
  try {
    return new URL(text).host !== "";
  } catch {
    return false;
  }
}

/** No message shows a value, because either may be the password. */
export function credentialsProblem(
  method: string,
  username: unknown,
  password: unknown,
): Problem | undefined {
  const [name, value] = typeof username === "string" ? ["password", password] : ["username", username];
  if (typeof value === "string") return undefined;
  const what = value === undefined ? "is missing" : `must be a string, not of the type ${typeof value}`;
  return invalid(`The ${name} ${what}. Call ${method}(username, password).`);
}

export function orderProblem(method: string, order: unknown, fields: string): Problem | undefined {
  if (isRecord(order)) return undefined;
  return invalid(mustBe(`The argument of ${method}`, `one object, { ${fields} }`, order));
}

export function amountProblem(method: string, amount: unknown): Problem | undefined {
  if (typeof amount === "number") return undefined;
  return invalid(
    mustBe(`The amount of ${method}`, "a number of minor units, such as 1250 for 12.50", amount),
  );
}

const WRITE_OPTIONS = ["key", "mayHaveHappened", "safeRetries", "shouldRetry"];

/** A key under another name would be left out, and the retry would be a second write. */
export function writeOptionsProblem(options: unknown): Problem | undefined {
  if (typeof options === "string")
    return invalid("The options of a write must be an object. Give a key as { key }.");
  const unknown = isRecord(options) && Object.keys(options).find((name) => !WRITE_OPTIONS.includes(name));
  return unknown
    ? invalid(`A write has no option ${shown(unknown)}. It takes ${WRITE_OPTIONS.join(", ")}.`)
    : undefined;
}

export function giveUpProblem(key: unknown, ageMs: number): Problem | undefined {
  if (typeof key !== "string" || key === "")
    return invalid(mustBe("The key of giveUp", "the write's idempotency key", key));
  return ageMs >= 0
    ? undefined
    : invalid(
        "giveUp needs the time at which the write was first sent, as a Date or as milliseconds. It cannot be in the future.",
      );
}

/** No header can hold some keys, and their write would be sent again for ever. The server checks the others. */
export function keyProblem(options: { readonly key?: unknown }): Problem | undefined {
  const { key } = options;
  if ("idempotencyKey" in Object(options))
    return invalid('A request has no option "idempotencyKey". Call it key.');
  if (typeof key === "object" || (typeof key === "string" && /[^ -~]/.test(key.trim())))
    return invalid(mustBe("The idempotency key", "a text of 8 to 64 URL-safe characters", key));
  return undefined;
}

/** Returns the handlers that are set. `isGuest ? null : handler` and `isSignedIn && handler` set none. */
export function checkedHandlers<Handlers extends object>(handlers: Handlers, games: unknown): Handlers {
  if (!isRecord(handlers))
    throw wrong("The handlers of follow", "an object, such as { onPublic: console.log }", handlers);
  const given = HANDLERS.filter((name) => Boolean(handlers[name]));
  const broken = given.find((name) => typeof handlers[name] !== "function");
  if (broken !== undefined) throw wrong(broken, "a function", handlers[broken]);
  const unknown = Object.keys(handlers).find((name) => name.startsWith("on") && !HANDLERS.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`follow has no handler ${unknown.slice(0, 60)}. It has ${HANDLERS.join(", ")}.`);
  if (games !== "all" && games !== "open" && !Array.isArray(games))
    throw wrong("The games of follow", '"all", "open" or a list of ids, such as [1, 2]', games);
  const bound = given.map((name) => [name, (handlers[name] as () => void).bind(handlers)]);
  return Object.fromEntries(bound) as Handlers;
}

export function callProblem(route: unknown, given: unknown): Problem | undefined {
  const request = given ?? {};
  if (typeof route !== "string" || !/^[A-Za-z]+ \//.test(route))
    return invalid(mustBe("The route", 'a method and a path, such as "GET /api/games/:id"', route));
  if (!isRecord(request))
    return invalid(mustBe("The request", "an object with params, query or body", request));
  const { params } = request;
  for (const [, name = ""] of route.matchAll(/\/:(\w+)/g)) {
    if (!isRecord(params) || params[name] === undefined)
      return invalid(`${route} needs { params: { ${name} } }.`);
  }
  const [stray] = Object.keys(request).filter((name) => !["params", "query", "body"].includes(name));
  if (stray !== undefined)
    return invalid(
      /key$/i.test(stray)
        ? `The request has no field ${shown(stray)}. Give an idempotency key in the third argument.`
        : `The request has no field ${shown(stray)}. Put it into { ${route.startsWith("GET") ? "query" : "body"}: { … } }.`,
    );
  return undefined;
}

/** The refusal that a server would give, in words that fit the call. */
function invalid(detail: string): Problem {
  return { code: "invalid_request", status: 400, detail, facts: {} };
}

export function wrong(name: string, wanted: string, value: unknown): TypeError {
  return new TypeError(mustBe(name, wanted, value));
}

function mustBe(name: string, wanted: string, value: unknown): string {
  return `${name} must be ${wanted}, not ${shown(value)}.`;
}

export function shown(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 60));
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Promise) return "a promise (await it)";
  return Array.isArray(value) ? "a list" : "an object";
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Promise);
}
