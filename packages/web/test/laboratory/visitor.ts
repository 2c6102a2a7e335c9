// A visitor who presses whatever there is to press.
import { below, seededRandom } from "@quorumbook/raft-store/core";
import { wiresOf } from "../../src/laboratory/model/network.ts";
import { type Act, OPENING_MS, type Rule, type Run, type TimedAct } from "../../src/laboratory/model/run.ts";

/** The visitor ends by mending every wire and waking every node. */
export function randomRun(seed: number, broken: readonly Rule[] = [], acts = 24): Run {
  const random = seededRandom(seed);
  const oneOf = <Value>(values: readonly Value[]): Value => values[below(random, values.length)]!;
  const size = oneOf([3, 3, 5] as const);
  const places = Array.from({ length: size }, (_, position) => position + 1);
  const wires = wiresOf(size).map(([from, to]) => ({ from, to }));
  const bet = (): Act[] => [
    {
      type: "bet",
      customer: oneOf(["you", "ann"] as const),
      answer: oneOf(["yes", "no"] as const),
      stake: oneOf([1, 5, 10, 50]),
      ...(below(random, 3) === 0 && { via: oneOf(places) }),
    },
  ];
  const mendAll = (): Act[] => wires.map((wire) => ({ type: "mend", ...wire }));
  const moves: (() => Act[])[] = [
    bet,
    bet,
    bet,
    () => [{ type: "repeat", key: 1 + below(random, 4) }],
    () => [{ type: oneOf(["kill", "pause"] as const), node: oneOf(places) }],
    () => [{ type: "restart", node: oneOf(places) }],
    () => places.map((node) => ({ type: "resume", node })),
    () => [{ type: "cut", ...oneOf(wires) }],
    () => {
      const alone = oneOf(places);
      return places.filter((to) => to !== alone).map((to) => ({ type: "cut", from: alone, to }));
    },
    mendAll,
  ];
  const timed: TimedAct[] = [];
  let at = OPENING_MS;
  for (let count = 0; count < acts; count++) {
    at += below(random, oneOf([10, 80, 400]));
    timed.push(...oneOf(moves)().map((act) => ({ ...act, at })));
  }
  const healing = [...mendAll(), ...places.map((node): Act => ({ type: "restart", node }))];
  return { seed, size, broken, acts: [...timed, ...healing.map((act) => ({ ...act, at: at + 100 }))] };
}
