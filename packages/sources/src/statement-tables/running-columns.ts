// Columns that follow from the rows, and so add nothing to them, whatever their titles are.

/** In fewer rows, the codes of a status could count up by chance. */
const NUMBERED_ROWS_MIN = 5;
const BALANCED_ROWS_MIN = 3;

export function areRowNumbers(cells: readonly string[]): boolean {
  const goBy = (step: number) =>
    cells.every((cell, at) => /^\d+$/.test(cell) && Number(cell) === Number(cells[0]) + step * at);
  return cells.length >= NUMBERED_ROWS_MIN && (goBy(1) || goBy(-1));
}

/** Whether each balance is the one before it plus its row's change. The newest row may be first or last. */
export function isRunningBalance(
  rows: readonly { balance: number | undefined; change: number | undefined }[],
): boolean {
  const addUp = (inOrder: typeof rows) =>
    inOrder
      .slice(1)
      .every(
        ({ balance = NaN, change = NaN }, at) => change !== 0 && balance - change === inOrder[at]?.balance,
      );
  return rows.length >= BALANCED_ROWS_MIN && (addUp(rows) || addUp(rows.toReversed()));
}
