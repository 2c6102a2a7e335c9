import { pack, unpack } from "msgpackr";
import type { CommandCodec } from "./state-machine.ts";

/**
 * The nesting limit. Optimised code needs less stack per level, so a warm process could write a command that a new
 * process cannot read. A new process reads about 4000 levels.
 */
const LEVELS_MAX = 1000;

/**
 * The default codec. It carries JSON values, dates and bytes. A map arrives as a plain object, a set as an array, and an instance
 * of a class without its class. Released logs rely on that, so it stays; `plainCodec` changes nothing.
 */
export function messagePack<Command>(): CommandCodec<Command> {
  return {
    encode: (command) => {
      const bytes = pack(command);
      // A level takes a byte at least.
      if (bytes.length > LEVELS_MAX && isDeeper(command, LEVELS_MAX))
        throw new RangeError(`a command is nested more than ${LEVELS_MAX} levels deep`);
      return bytes;
    },
    decode: (bytes) => unpack(bytes) as Command,
  };
}

function isDeeper(value: unknown, levels: number): boolean {
  let level = [value].filter(isNested);
  for (let depth = 0; level.length > 0; depth++) {
    if (depth === levels) return true;
    level = level.flatMap((each) => partsOf(each).filter(isNested));
  }
  return false;
}

function isNested(value: unknown): value is object {
  return typeof value === "object" && value !== null && !ArrayBuffer.isView(value);
}

function partsOf(value: object): unknown[] {
  if (value instanceof Map) return [...value].flat();
  return value instanceof Set ? [...value] : Object.values(value);
}
