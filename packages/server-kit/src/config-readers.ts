// Readers of single settings, each naming the variable that is missing or wrong.
import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { decodeLeniently, decodeText } from "./text/decode-text.ts";
import type { Variables } from "./variables.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** A variable is missing or wrong. The process exits with {@link EXIT_BAD_CONFIG}. */
export class ConfigError extends Error {
  readonly variable: string;

  constructor(variable: string, message: string) {
    super(`${variable}: ${message}`);
    this.name = "ConfigError";
    this.variable = variable;
  }
}

/** `EX_CONFIG` of sysexits.h. */
export const EXIT_BAD_CONFIG = 78;
/** `EX_SOFTWARE` of sysexits.h: a broken invariant or a failed disk; restarting is the supervisor's decision. */
export const EXIT_FATAL = 70;

export const LOG_LEVELS = ["fatal", "error", "warn", "info", "debug", "trace", "silent"];

/** @throws ConfigError if the variable is unset or empty */
export function required(env: Environment, name: string): string {
  const value = env[name];
  if (value === undefined || value === "") throw new ConfigError(name, "is required");
  return value;
}

/** Reads a variable, or its default from the table if it is unset or empty. */
export function optionalFrom(variables: Variables): (env: Environment, name: string) => string {
  const fallbacks = new Map(variables.map(([name, fallback]) => [name, fallback ?? ""]));
  return (env, name) => env[name] || (fallbacks.get(name) ?? "");
}

/** An address or a host's name to listen on. */
export function readHost(variable: string, value: string): string {
  if (isIP(value) === 0 && !/^[A-Za-z0-9.-]{1,253}$/.test(value)) {
    throw new ConfigError(variable, `"${value}" must be an IP address or a host name`);
  }
  return value;
}

export function readFactor(variable: string, value: string): number {
  const factor = /^\d{1,6}(\.\d{1,6})?$/.test(value) ? Number(value) : Number.NaN;
  if (Number.isNaN(factor))
    throw new ConfigError(variable, `"${value}" must be a factor such as 0, 1 or 2.5`);
  return factor;
}

export function readSwitch(variable: string, value: string): boolean {
  if (value !== "0" && value !== "1") throw new ConfigError(variable, `"${value}" is neither 0 nor 1`);
  return value === "1";
}

/** Addresses and networks, separated by commas. */
export function readProxies(variable: string, value: string): readonly string[] {
  if (value === "") return [];
  return value.split(",").map((text) => {
    const proxy = text.trim();
    const [address = "", prefix = "0"] = proxy.split("/", 2);
    const bits = isIP(address) === 6 ? 128 : 32;
    if (isIP(address) === 0 || !/^\d{1,3}$/.test(prefix) || Number(prefix) > bits) {
      throw new ConfigError(variable, `"${proxy}" is neither an IP address nor a network (10.1.0.0/16)`);
    }
    return proxy;
  });
}

export function readLogLevel(variable: string, value: string): string {
  if (!LOG_LEVELS.includes(value))
    throw new ConfigError(variable, `"${value}" is not a level. Use ${LOG_LEVELS.join(", ")}`);
  return value;
}

/** The text of a file that a setting names, however an editor saved it. Lines lose their padding. */
export function readTextFile(variable: string, path: string): string {
  return readLines(variable, path, decodeText);
}

/**
 * Reads keys and certificates. OpenSSL ignores what stands around a PEM block, so no byte there is refused: MySQL ends its
 * ca.pem with a zero byte.
 */
export function readPemFile(variable: string, path: string): string {
  return readLines(variable, path, decodeLeniently);
}

function readLines(variable: string, path: string, decode: (bytes: Buffer) => string): string {
  try {
    const lines = decode(readFileSync(path)).split(/\r\n?|\n/);
    if (lines.every((line) => line.trim() === "")) throw new Error("the file is empty");
    return lines.map((line) => line.trim()).join("\n");
  } catch (error) {
    throw new ConfigError(variable, `${path} cannot be read: ${(error as Error).message}`);
  }
}
