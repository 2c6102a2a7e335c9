/**
 * Runs `work` while no other tab holds the lock of this name. Browsers have no locks on insecure addresses, and refuse
 * them where site data is blocked: there the work runs without one.
 */
export async function withLock<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
  let begun: Promise<Result> | undefined;
  try {
    return await navigator.locks.request(name, () => (begun = work()));
  } catch {
    return await (begun ?? work());
  }
}
