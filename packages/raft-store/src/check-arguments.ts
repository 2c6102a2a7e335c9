// What a caller in plain JavaScript can get wrong. Each message names the argument, and says what to give instead.

import { DEFAULT_TUNING } from "./config.ts";
import { RaftError } from "./errors.ts";
import type { Submitter } from "./raft-store.ts";
import type { RaftStoreOptions } from "./raft-store-options.ts";
import { parseAddress } from "./transport/tcp-options.ts";

type OwnOption = Exclude<keyof RaftStoreOptions<unknown, unknown>, keyof typeof DEFAULT_TUNING>;

const KINDS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.entries(DEFAULT_TUNING).map(([name, value]) => [name, typeof value])),
  ...({
    clusterId: "string",
    nodeId: "string",
    dataDir: "string",
    members: "object",
    machine: "object",
    level: "object",
    checkEveryMs: "number",
    advertise: "string",
    join: "boolean",
    begin: "string",
    machineVersions: "object",
    wallClock: "function",
    codec: "object",
    answer: "function",
    secret: "string",
    otherSecret: "string",
    tls: "object",
    setAside: "object",
  } satisfies Record<OwnOption, string>),
};

/** To leave one of these out would leave the cluster unprotected. */
const LOOK_ALIKES = [
  [/secret|password|token/i, "secret"],
  [/ssl|tls/i, "tls"],
] as const;

const LOOPBACK = /^(?:localhost|::1|127(?:\.\d+){3})$/i;

const NAMES = {
  clusterId: 'the name that all nodes of the cluster share, such as "shop"',
  nodeId: 'the name of this node among the members, such as "a"',
  dataDir: 'the path of a folder for this node alone, such as "data/a"',
};

const MACHINE = {
  apply: "apply({ command }), which changes the state and returns a result",
  snapshot: "snapshot(), which returns { async *encode() { yield bytes; } }",
  restore: "async restore(chunks), which reads the bytes of a snapshot back",
};

/**
 * Returns the options as they were meant: a setting from the environment is text, and `useTls && credentials` is false.
 *
 * @throws RaftError `RAFT_CONFIG_INVALID`
 */
export function checkedOptions<Options extends object>(given: Options): Options {
  checkNode(given, ["clusterId", "nodeId", "dataDir"]);
  const options = given as Record<string, unknown>;
  const { machine, codec } = options;
  if (typeof machine === "function" && !("restore" in machine))
    throw invalid(
      "machine must be an object with apply, snapshot and restore, not a function. Of a class, give new MyMachine()",
    );
  if (typeof machine !== "function" && !isRecord(machine))
    throw invalid(mustBe("machine", "an object with apply, snapshot and restore", machine));
  if (typeof Reflect.get(machine, "apply") !== "function")
    throw invalid(`machine needs the method ${MACHINE.apply}`);
  const lack = whyNoSnapshots(machine);
  if (lack !== undefined) process.emitWarning(lack);
  if (codec !== undefined && codec !== null && !hasMethods(codec, "encode", "decode"))
    throw invalid("codec needs the methods encode(command), which returns bytes, and decode(bytes)");
  if (isRecord(options["setAside"])) checkSetAside(options["setAside"]);
  const read: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || value === null || name === "machine" || name === "codec") continue;
    const kind = Object.hasOwn(KINDS, name) ? KINDS[name] : undefined;
    if (kind === undefined) throw unknownOption(name);
    if (typeof value !== kind) read[name] = meantBy(name, kind, value);
  }
  return Object.keys(read).length === 0 ? given : { ...given, ...read };
}

function meantBy(name: string, kind: string, value: unknown): unknown {
  if (kind === "number" && typeof value === "string" && /^\s*\d+(?:\.\d+)?\s*$/.test(value))
    return Number(value);
  if (kind === "boolean" && (value === 1 || value === "true")) return true;
  if (kind === "boolean" && (value === 0 || value === "false" || value === "")) return false;
  if (name === "tls" && value === false) return value;
  if ((kind === "object" || kind === "function") && (value === false || value === "")) return undefined;
  if (/secret$/i.test(name) && value instanceof Uint8Array) return value;
  // The value may be a secret, so the message leaves it out.
  throw invalid(`${name} must be of the type ${kind}, not ${typeof value}`);
}

/** A machine without `restore` takes no snapshot either, because the log that a snapshot replaces is gone. */
export function whyNoSnapshots(machine: object): string | undefined {
  const lacking = (["snapshot", "restore"] as const).find(
    (method) => typeof Reflect.get(machine, method) !== "function",
  );
  return lacking && `the log will grow for ever, because the machine lacks the method ${MACHINE[lacking]}`;
}

function checkSetAside(options: Record<string, unknown>): void {
  if (typeof options["release"] !== "string")
    throw invalid(
      mustBe("setAside.release", 'a string that names this program, such as "1.2.0"', options["release"]),
    );
  if (["subjectOf", "apply", "reset"].some((name) => typeof options[name] !== "function"))
    throw invalid("setAside needs the methods subjectOf(error), apply(entry, subject) and reset()");
  if (typeof (options["keepsVote"] ?? false) !== "boolean")
    throw invalid(mustBe("setAside.keepsVote", "true or false", options["keepsVote"]));
  for (const name of ["fromVersion", "perHourMax"]) {
    const value = options[name] ?? 0;
    if (!Number.isSafeInteger(value) || (value as number) < 0)
      throw invalid(mustBe(`setAside.${name}`, "a whole number, 0 or more", value));
  }
}

/** Checks the options that say which node is meant. @throws RaftError `RAFT_CONFIG_INVALID` */
export function checkNode(options: unknown, names: readonly (keyof typeof NAMES)[]): void {
  if (!isRecord(options))
    throw invalid(mustBe("the options", `one object, { ${names.join(", ")}, members, … }`, options));
  for (const name of names) {
    if (typeof options[name] !== "string")
      throw invalid(mustBe(name, `a string: ${NAMES[name]}`, options[name]));
  }
  const { members } = options;
  if (!isRecord(members) || members instanceof Map)
    throw invalid(
      mustBe("members", 'a plain object of ids and addresses, such as { a: "127.0.0.1:7000" }', members),
    );
  for (const [id, address] of Object.entries(members)) {
    try {
      parseAddress(address as string);
    } catch (cause) {
      throw invalid(`members.${id}: ${(cause as Error).message}`);
    }
  }
}

function unknownOption(name: string): RaftError {
  const plain = (text: string): string => text.toLowerCase().replaceAll(/_|interval|ms$|s$/g, "");
  const meant =
    Object.keys(KINDS).find((known) => plain(known) === plain(name)) ??
    LOOK_ALIKES.find(([words]) => words.test(name))?.[1];
  return invalid(
    `RaftStore.open has no option ${shown(name)}. ${meant === undefined ? "Leave it out" : `Did you mean ${meant}?`}`,
  );
}

/** Whoever reaches a node that lacks a secret can write to its log. @throws RaftError `RAFT_CONFIG_INVALID` */
export function checkProtection({
  members,
  advertise,
  secret,
  otherSecret,
  tls,
}: Pick<
  RaftStoreOptions<unknown, unknown>,
  "members" | "advertise" | "secret" | "otherSecret" | "tls"
>): void {
  const remote = [...Object.values(members), advertise].find(
    (address) => address && !LOOPBACK.test(parseAddress(address).host),
  );
  if (remote === undefined) return;
  // A running cluster gets its first secret by way of `otherSecret`.
  if (!secret?.length && !otherSecret?.length)
    throw invalid(
      `${remote} is not on loopback, so give all members the same secret. To add one to a running cluster, restart each node three times: with { otherSecret }, with { secret, otherSecret: "" }, and with { secret }`,
    );
  if (!tls && tls !== false)
    throw invalid(
      `${remote} is not on loopback, so give the option tls. On a network that you trust, write tls: false`,
    );
}

export function checkDataDir(dataDir: unknown): void {
  if (typeof dataDir !== "string") throw wrong("dataDir", "the path of a node's folder", dataDir);
}

export function checkSource(source: unknown, name: string): void {
  const isChunks = typeof source === "object" && source !== null && Symbol.asyncIterator in source;
  if (!isChunks)
    throw wrong(name, "a stream of bytes, such as backup.data or createReadStream(file)", source);
}

/** A missing callback would stop the node once its command is applied. */
export function checkedSubmitter<Result>(submitter: Submitter<Result>): Submitter<Result> {
  if (hasMethods(submitter, "applied", "failed")) return submitter;
  if (typeof (submitter as Partial<Submitter<Result>> | undefined)?.applied !== "function")
    throw wrong("the submitter", "an object with the methods applied and failed", submitter);
  return {
    applied: (entry, result) => submitter.applied(entry, result),
    failed: ({ message }) =>
      process.emitWarning(`a command failed, and its submitter lacks the method failed: ${message}`),
  };
}

/** The time-out among the options of a call. */
export function timeoutOf(options: { readonly timeoutMs?: number }): number | undefined {
  // `commands.map(store.submit, store)` passes each command's place.
  if (typeof options === "number") return undefined;
  if (typeof options !== "object" || options === null)
    throw wrong("the options", "an object such as { timeoutMs: 1000 } (the result is a promise)", options);
  for (const name in options)
    if (name !== "timeoutMs") throw new TypeError(`a call has no option ${shown(name)}. It takes timeoutMs`);
  const { timeoutMs } = options;
  if (timeoutMs === undefined || timeoutMs === null || typeof timeoutMs === "number") return timeoutMs;
  throw wrong("timeoutMs", "a number of milliseconds", timeoutMs);
}

export function wrong(name: string, wanted: string, value: unknown): TypeError {
  return new TypeError(mustBe(name, wanted, value));
}

function mustBe(name: string, wanted: string, value: unknown): string {
  return value === undefined
    ? `${name} is missing. It must be ${wanted}`
    : `${name} must be ${wanted}, not ${shown(value)}`;
}

function shown(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 60));
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Promise) return "a promise (await it)";
  if (Array.isArray(value)) return "a list";
  const kind = (value.constructor as { name?: string } | undefined)?.name ?? "Object";
  return kind === "Object" ? "this object" : `a ${kind}`;
}

function invalid(message: string): RaftError {
  return new RaftError("RAFT_CONFIG_INVALID", message);
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Promise);
}

function hasMethods(value: unknown, one: string, other: string): boolean {
  const methods = value as Readonly<Record<string, unknown>> | null | undefined;
  return typeof methods?.[one] === "function" && typeof methods[other] === "function";
}
