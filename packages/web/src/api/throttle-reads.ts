/**
 * Rereads data that change often. Readings never overlap, have a pause between them, and one always begins after the
 * last change.
 *
 * @param rest resolves when the next reading may begin
 * @returns what to call at each movement
 */
export function throttleReads(read: () => Promise<void>, rest: () => Promise<void>): () => void {
  let hasMoved = false;
  let isReading = false;
  const work = async (): Promise<void> => {
    isReading = true;
    while (hasMoved) {
      hasMoved = false;
      await Promise.all([read(), rest()]);
    }
    isReading = false;
  };
  return () => {
    hasMoved = true;
    if (!isReading) void work();
  };
}
