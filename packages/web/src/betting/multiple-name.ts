import type { Multiple } from "@quorumbook/client";
import { strings } from "../strings/strings.ts";
import { systemName } from "./systems.ts";

/** `Accumulator`, `Yankee, each-way`, `Bet builder` */
export function multipleName({ legs, folds }: Pick<Multiple, "legs" | "folds">): string {
  const words = strings.multiples;
  const isEachWay = legs[0]?.place !== undefined;
  if (legs.length === 1) return isEachWay ? words.eachWay : words.kinds.builder;
  const name = folds[0] === legs.length ? words.kinds.accumulator : foldsName(legs.length, folds);
  return isEachWay ? `${name}, ${words.eachWay}` : name;
}

/** `Trebles`, `Yankee` */
export function foldsName(legs: number, folds: readonly number[]): string {
  const words = strings.multiples;
  const [size = 0] = folds;
  if (folds.length > 1) return systemName(legs, folds) ?? words.kinds.system;
  return words.folds[size - 1] ?? words.foldsOf(size);
}
