// V8 compiles the way of a bet for the objects that it has seen. It takes a field that was never written again for a
// constant, and one that has held only small integers for such an integer. The first result or snapshot of a process
// would prove that wrong, and bets would wait while their code is compiled again.

/** A number that is no small integer, as times and large sums are. */
export const LARGE = 1e12;

/** The engine takes `[]` for a list of small integers, until the first object comes. */
export function noObjectsYet<Item extends object>(): Item[] {
  const list = [{} as Item];
  list.pop();
  return list;
}

/** Shows the engine what these fields may hold later, and leaves them as they are. */
export function willChange<Target extends object>(target: Target, later: Partial<NoInfer<Target>>): Target {
  for (const name of Object.keys(later) as (keyof Target)[]) {
    const now = target[name];
    target[name] = later[name]!;
    target[name] = now;
  }
  return target;
}
