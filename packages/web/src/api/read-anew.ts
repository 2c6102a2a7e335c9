/**
 * Rereads data that change often. Readings never overlap, have a pause between them, and one always begins after the
 * last change.
 *
 * @param rest resolves when the next reading may begin
 * @returns what to call at each movement
 */
export function readAnew(read: () => Promise<void>, rest: () => Promise<void>): () => void {
  let hasMoved = false;
  let isAtWork = false;
  const work = async (): Promise<void> => {
    isAtWork = true;
    while (hasMoved) {
      hasMoved = false;
      await Promise.all([read(), rest()]);
    }
    isAtWork = false;
  };
  return () => {
    hasMoved = true;
    if (!isAtWork) void work();
  };
}
