import { pack, unpack } from "msgpackr";
import type { CommandCodec } from "./state-machine.ts";

/**
 * The nesting limit. Optimised code needs less stack per level, so a warm process could write a command that a new
 * process cannot read. A new process reads about 4000 levels.
 */
const LEVELS_MAX = 1000;

/**
 * The default codec. It carries JSON values, dates and bytes, and refuses what MessagePack would change: a map would arrive as a
 * plain object, a set as an array, and an instance of a class without its class.
 */
export function messagePack<Command>(): CommandCodec<Command> {
  return {
    encode: (command) => {
      const change = changeOf(command, LEVELS_MAX);
      if (change !== undefined)
        throw new TypeError(
          `command${change}, which the default codec would change. Send plain data, or give all nodes { codec: plainCodec() }`,
        );
      return pack(command);
    },
    decode: (bytes) => unpack(bytes) as Command,
  };
}

/** @returns the place of the first part that would arrive as something else, and what it is */
function changeOf(value: unknown, levels: number): string | undefined {
  if (typeof value === "function" || typeof value === "symbol") return ` is a ${typeof value}`;
  if (typeof value === "string") return value.isWellFormed() ? undefined : " has half of a surrogate pair";
  if (typeof value !== "object" || value === null || value instanceof Date || value instanceof Uint8Array)
    return undefined;
  if (levels === 0) throw new RangeError(`a command is nested more than ${LEVELS_MAX} levels deep`);
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length; at++) {
      const change = changeOf(value[at], levels - 1);
      if (change !== undefined) return `[${at}]${change}`;
    }
    return undefined;
  }
  if (Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) !== null)
    return ` is an instance of ${value.constructor.name}`;
  for (const name in value) {
    const change =
      name === "__proto__"
        ? " is a reserved name"
        : (changeOf(name, levels) ?? changeOf(Reflect.get(value, name), levels - 1));
    if (change !== undefined) return `.${name.slice(0, 60)}${change}`;
  }
  return undefined;
}
