import { ORIGINS_FORM, parseOrigins } from "@quorumbook/server-kit";
import { isIP } from "node:net";
import { resolve } from "node:path";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import type { LogEngine } from "../data-folder/data-folder.ts";
import { DOMAIN_FORM, type Domain, parseDomain } from "./domain.ts";
import { type Placement, readPlacement } from "./placement.ts";
import { HOST } from "./ports.ts";

/** What `quorumbook start` takes from the environment, checked. */
export interface Settings {
  /** The entry point's port; the others follow from it (see ports.ts). */
  readonly port: number;
  /** Folder of all data, absolute. */
  readonly dataDir: string;
  /** How many game nodes; undefined leaves it to the data folder, or else the default. */
  readonly nodes: number | undefined;
  /** `name:password` of the first admin. */
  readonly admin: string | undefined;
  /** The program that serves as the entry point. */
  readonly entryPoint: "gateway" | "nginx";
  /** Caddy serves HTTPS under this name. */
  readonly domain: Domain | undefined;
  /** The directory of the ACME authority that Caddy asks, if it is not a public one. */
  readonly acmeUrl: string | undefined;
  /** Caddy passes the paths below /cashier/ to this port on loopback. */
  readonly cashierPort?: number;
  /** The address that other machines reach: Caddy's if there is a domain, or else the entry point's. */
  readonly host: string | undefined;
  /** A container's place in its cluster. */
  readonly placement: Placement | undefined;
  /** What replicates the book. */
  readonly log: LogEngine;
  /** Enables the demo: simulated bettors, and controls on the page that kill, pause and restart nodes. */
  readonly demo: boolean;
  /** Variables passed to the processes unchanged. */
  readonly passedOn: Readonly<Record<string, string>>;
}

export const DEFAULT_PORT = 8080;
export const DEFAULT_DATA = "./data";
export const DEFAULT_NODES = 3;
/** Ports P+11 … P+19 and P+21 … P+29 are the nodes', so there is room for nine. */
export const NODES_MAX = 9;
/** The highest entry port that leaves room for the highest Raft port, P+29. */
const PORT_MAX = 65_535 - 29;

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads and checks the environment.
 *
 * @throws CommandError (exit 78) that names the variable, its value and what it should be
 */
export function readSettings(
  env: Environment,
  {
    entryPoint = "gateway",
    demo = false,
    nats = false,
    domain,
    host,
  }: Partial<Pick<Settings, "entryPoint" | "demo">> & { readonly nats?: boolean } & Outside = {},
): Settings {
  const passedOn: Record<string, string> = {};
  for (const [name, check] of Object.entries(passedOnChecks)) {
    const value = present(env, name);
    if (value === undefined) continue;
    const wanted = check(value);
    // A database address carries a password, which does not belong on a terminal.
    if (wanted !== undefined) refuse(name, name === "DATABASE_URL" ? "(not shown)" : value, wanted);
    passedOn[name] = value;
  }
  const admin = present(env, "QUORUMBOOK_ADMIN");
  if (admin !== undefined && !/^[A-Za-z0-9._-]{3,32}:.{10,128}$/su.test(admin)) {
    refuse(
      "QUORUMBOOK_ADMIN",
      "(not shown)",
      "name:password, with a name of 3 to 32 of A-Z a-z 0-9 . _ - and a password of 10 to 128 characters",
    );
  }
  return {
    port: integer(env, "PORT", 1, PORT_MAX) ?? DEFAULT_PORT,
    dataDir: readDataDir(env),
    nodes: integer(env, "QUORUMBOOK_NODES", 1, NODES_MAX),
    admin,
    entryPoint,
    ...readOutside(env, { domain, host }, { demo, entryPoint }),
    placement: readPlacement(env),
    log: readLog(env, nats),
    demo,
    passedOn,
  };
}

/** The options of `start` that let other machines in, as they were typed. */
interface Outside {
  readonly domain?: string | undefined;
  readonly host?: string | undefined;
}

function readOutside(
  env: Environment,
  given: Outside,
  { demo, entryPoint }: Pick<Settings, "demo" | "entryPoint">,
): Pick<Settings, "domain" | "acmeUrl" | "host" | "cashierPort"> {
  const source = given.domain === undefined ? "QUORUMBOOK_DOMAIN" : "--domain";
  const name = given.domain ?? present(env, "QUORUMBOOK_DOMAIN") ?? "none";
  const domain = name === "none" ? undefined : (parseDomain(name) ?? refuse(source, name, DOMAIN_FORM));
  // The setting stands for plain HTTP, so it gives way to a domain, and it never opens a demonstration.
  const bind = given.host ?? (domain === undefined && !demo ? present(env, "QUORUMBOOK_BIND") : undefined);
  const typed = bind === "localhost" ? HOST : bind;
  if (typed !== undefined && isIP(typed) === 0)
    refuse(given.host === undefined ? "QUORUMBOOK_BIND" : "--host", typed, "an IP address, such as 0.0.0.0");
  const host = typed === HOST && domain === undefined ? undefined : typed;
  if (demo && (domain !== undefined || host !== undefined)) {
    const option = domain === undefined ? "--host" : source;
    throw new CommandError(
      `--demo cannot be combined with ${option}: it lets the page kill nodes`,
      exitCodes.config,
    );
  }
  if (domain !== undefined && entryPoint === "nginx") {
    throw new CommandError(`--nginx cannot be combined with ${source}, which uses Caddy`, exitCodes.config);
  }
  const acmeUrl = present(env, "QUORUMBOOK_ACME_URL");
  // It goes into Caddy's configuration, where blanks, quotes and braces have a meaning.
  if (acmeUrl !== undefined && !/^https:\/\/[\w.:/%~@[\]-]+$/.test(acmeUrl))
    refuse("QUORUMBOOK_ACME_URL", acmeUrl, "an address such as https://ca.example/acme/directory");
  const cashier = present(env, "QUORUMBOOK_CASHIER_PORT");
  if (cashier !== undefined && !(/^[1-9]\d*$/.test(cashier) && Number(cashier) <= 65_535))
    refuse("QUORUMBOOK_CASHIER_PORT", cashier, "a port, 1 to 65535");
  return { domain, acmeUrl, host, ...(cashier !== undefined && { cashierPort: Number(cashier) }) };
}

/** Behind Caddy, the entry point stays on loopback. */
export function entryHostOf({ domain, host = HOST }: Settings): string {
  return domain === undefined ? host : HOST;
}

/** The data folder alone, for commands that look for a running system. */
export function readDataDir(env: Environment): string {
  return resolve(present(env, "QUORUMBOOK_DATA") ?? DEFAULT_DATA);
}

/** The limit of the game nodes. */
export const BANKROLL_MAX = 100_000_000_000;

/** The processes read these variables. Checking them here reports a mistake before anything starts. */
const passedOnChecks: Readonly<Record<string, (value: string) => string | undefined>> = {
  QUORUMBOOK_LOG: (value) =>
    value === "raft-store" || /^(nats|tls):\/\/./.test(value)
      ? undefined
      : "unset, raft-store, or nats://host:port,host:port,…",
  QUORUMBOOK_BANKROLL: (value) =>
    /^\d{1,12}$/.test(value) && Number(value) >= 1 && Number(value) <= BANKROLL_MAX
      ? undefined
      : `an integer of minor units, 1 to ${BANKROLL_MAX}`,
  QUORUMBOOK_FUND: (value) =>
    /^\d{1,12}$/.test(value) ? undefined : "an integer of minor units, 0 to the bankroll",
  // The nodes check its fields.
  QUORUMBOOK_RULES: (value) =>
    /^\s*\{.*\}\s*$/s.test(value) ? undefined : 'JSON such as {"currency":{"code":"EUR","exponent":2}}',
  QUORUMBOOK_ACCESS_TTL: (value) =>
    /^\d{1,6}$/.test(value) && Number(value) >= 1 && Number(value) <= 86_400
      ? undefined
      : "whole seconds, 1 to 86400",
  QUORUMBOOK_CONNECTIONS_PER_ADDRESS: (value) =>
    /^[1-9]\d{0,6}$/.test(value) ? undefined : "a whole number from 1 to 9999999",
  QUORUMBOOK_API_ORIGINS: (value) => (parseOrigins(value) ? undefined : ORIGINS_FORM),
  QUORUMBOOK_RATE_LIMIT: (value) =>
    /^\d{1,6}(\.\d{1,6})?$/.test(value) ? undefined : "a factor of 0 or more (0 switches the limits off)",
  DATABASE_URL: (value) =>
    value.startsWith("mysql://") && URL.canParse(value)
      ? undefined
      : "an address mysql://user:password@host/name, with special characters in the password encoded, such as %23 for #",
};

/** @param nats whether this system starts its own NATS servers */
function readLog(env: Environment, nats: boolean): LogEngine {
  const address = present(env, "QUORUMBOOK_LOG") ?? "raft-store";
  if (!nats) return address === "raft-store" ? "raft-store" : "other-nats";
  if (address !== "raft-store")
    refuse("QUORUMBOOK_LOG", address, "unset with --nats, which starts its own servers");
  return "nats";
}

function present(env: Environment, name: string): string | undefined {
  const value = env[name];
  return value === undefined || value === "" ? undefined : value;
}

function integer(env: Environment, name: string, min: number, max: number): number | undefined {
  const value = present(env, name);
  if (value === undefined) return undefined;
  const number = Number(value);
  if (!/^\d{1,6}$/.test(value) || number < min || number > max) {
    refuse(name, value, `an integer from ${min} to ${max}`);
  }
  return number;
}

function refuse(name: string, value: string, wanted: string): never {
  throw new CommandError(`${name} is ${value}, but must be ${wanted}`, exitCodes.config);
}
