const LINE_EVERY_MS = 2_000;

/** Returns a function to call before each file. It reports the first one, and then one every two seconds. */
export function counter(progress: (line: string) => void, what: string, files: number): () => void {
  let begun = 0;
  let reportedAt = -Infinity;
  return () => {
    begun += 1;
    if (performance.now() - reportedAt < LINE_EVERY_MS) return;
    reportedAt = performance.now();
    progress(`${what}: file ${begun} of ${files} …`);
  };
}
