// Points of odds are stored in flat lists, which take a fraction of the memory of objects.

/** Cuts a flat list into rows. */
export function rowsIn(numbers: readonly number[], width: number): number[][] {
  return Array.from({ length: numbers.length / width }, (_, row) =>
    numbers.slice(row * width, (row + 1) * width),
  );
}
