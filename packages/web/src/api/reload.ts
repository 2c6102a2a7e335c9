// The one place that reloads the page. A reload during an outage would take a working page away, and its access token,
// which lives in memory alone.

const ASK_AGAIN_MS = 2_000;
/** Longer than the entry point's timeout. */
const ANSWER_MS = 10_000;
const JUST_RELOADED_MS = 60_000;

/** Returns the text of the page that the server has now, or undefined if it has none. */
export async function currentPage(): Promise<string | undefined> {
  return await textAt("/");
}

/** Reloads as soon as the page and the accounts both answer. @param leaving ends the wait without a reload */
export async function reloadWhenUp(leaving?: AbortSignal): Promise<void> {
  while (!(await isUp())) {
    if (leaving?.aborted) return;
    await new Promise((resolve) => setTimeout(resolve, ASK_AGAIN_MS));
  }
  if (!leaving?.aborted) location.reload();
}

/**
 * Mends a part that could not be loaded. It asks the servers, because a browser reports neither their return nor that
 * of a weak signal. If they answer, and a reload has just failed to help, another one would begin an endless loop.
 */
export async function recover(leaving: AbortSignal): Promise<void> {
  const [load] = performance.getEntriesByType("navigation");
  const hasJustReloaded =
    load && "type" in load && load.type === "reload" && performance.now() < JUST_RELOADED_MS;
  if (!hasJustReloaded || !(await isUp())) await reloadWhenUp(leaving);
}

async function isUp(): Promise<boolean> {
  return !(await Promise.all([currentPage(), textAt("/api/auth/site")])).includes(undefined);
}

async function textAt(path: string): Promise<string | undefined> {
  try {
    const answer = await fetch(path, { cache: "no-store", signal: AbortSignal.timeout(ANSWER_MS) });
    return answer.status < 500 ? await answer.text() : undefined;
  } catch {
    return undefined;
  }
}
