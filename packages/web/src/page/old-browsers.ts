// Supplies the functions that the page calls, and that iOS 15.4 or Firefox 115 lack. The build refuses others.
/* oxlint-disable typescript/unbound-method -- The methods are only looked for. */

// These came with iOS 15.4. The stylesheet shows the same notice in a browser that cannot even parse this script.
if (
  [Array.prototype.at, Array.prototype.findLast, Object.hasOwn, globalThis.structuredClone].some(
    (one) => !one,
  )
)
  document.documentElement.classList.add("too-old");

AbortSignal.timeout ??= (milliseconds) => {
  const controller = new AbortController();
  setTimeout(
    () => controller.abort(new DOMException("The request timed out.", "TimeoutError")),
    milliseconds,
  );
  return controller.signal;
};

supplyCopying("toSorted", Array.prototype.sort);
supplyCopying("toReversed", Array.prototype.reverse);
supplyCopying("toSpliced", Array.prototype.splice);
supplyCopying("with", function (this: unknown[], at: number, item: unknown) {
  this.splice(at, 1, item);
});

/** Adds a method that changes a copy of the array. Like the standard's, it is hidden from `for … in`. */
function supplyCopying(name: string, change: (...args: never[]) => unknown): void {
  if (name in Array.prototype) return;
  function value(this: readonly unknown[], ...args: never[]): unknown[] {
    const copy = [...this];
    change.apply(copy, args);
    return copy;
  }
  // oxlint-disable-next-line no-extend-native -- This is the standard's own method.
  Object.defineProperty(Array.prototype, name, { value, writable: true, configurable: true });
}

Map.groupBy ??= <Key, Item>(items: Iterable<Item>, keyOf: (item: Item, at: number) => Key) => {
  const groups = new Map<Key, Item[]>();
  for (const [at, item] of [...items].entries()) {
    const key = keyOf(item, at);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
};

// oxlint-disable-next-line no-extend-native -- This is the standard's own method.
String.prototype.toWellFormed ??= function (this: string) {
  return this.replaceAll(/\p{Cs}/gu, "\uFFFD");
};
