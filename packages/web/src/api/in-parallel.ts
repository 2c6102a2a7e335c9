/** With fewer, the network idles while the page draws. More would crowd out the page's other requests. */
const AT_ONCE = 24;

/** Does the work for each item, a few at a time, beginning with the first. */
export async function inParallel<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<void>,
): Promise<void> {
  const waiting = items.values();
  const worker = async (): Promise<void> => {
    for (const item of waiting) await work(item);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
}
