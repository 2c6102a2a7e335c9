/**
 * Calls `work` while `Date` shows another time. A run takes less than a second, so a machine that reads the day or
 * checks an expiry would otherwise pass. The work is synchronous, so no other code sees the false time.
 */
export function withDate<Value>(nowMs: number, work: () => Value): Value {
  const real = Date;
  globalThis.Date = new Proxy(real, {
    apply: () => new real(nowMs).toString(),
    construct: (_, given, target) => Reflect.construct(real, given.length === 0 ? [nowMs] : given, target),
    get: (_, name) => (name === "now" ? () => nowMs : Reflect.get(real, name)),
  });
  try {
    return work();
  } finally {
    globalThis.Date = real;
  }
}
