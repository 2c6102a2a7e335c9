import type { Commands, ImportItem, FixtureToImport } from "@quorumbook/client";
import { ask, BookError, withdrawRequest } from "./book.ts";

/** Few enough to be answered within a request's time limit. */
const IMPORTED_AT_ONCE = 25;
/** As many as a request takes, because a preview adds up margins only within one request. */
const PREVIEWED_AT_ONCE = 500;
const REQUEST_BYTES_MAX = 1_000_000;

export interface SendOptions {
  readonly dryRun: boolean;
  readonly updatePrices?: boolean | undefined;
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

/** Imports any number of fixtures, in parts. The answer has an item for each. @throws BookError */
export async function sendFixtures(
  commands: Commands,
  fixtures: readonly FixtureToImport[],
  { dryRun, updatePrices, onProgress }: SendOptions,
): Promise<ImportItem[]> {
  const query = { dryRun, ...(updatePrices === true && { prices: "update" as const }) };
  const items: ImportItem[] = [];
  const sendRest = async (most: number): Promise<void> => {
    for (const part of partsOf(fixtures.slice(items.length), most)) {
      if (items.length > 0) onProgress?.(items.length, fixtures.length);
      items.push(...(await sendPart(part, (some) => ask(() => commands.importFixtures(some, query)))));
    }
  };
  try {
    await sendRest(dryRun ? PREVIEWED_AT_ONCE : IMPORTED_AT_ONCE);
  } catch (error) {
    const needsTwo = error instanceof BookError && error.problem.code === "second_person_required";
    if (!needsTwo || fixtures.length - items.length <= IMPORTED_AT_ONCE) throw error;
    // An approval covers one request, so the rest of the file goes in one.
    await withdrawRequest(commands, error.problem);
    await sendRest(PREVIEWED_AT_ONCE);
  }
  return items;
}

/** One fixture of the wrong form makes the server refuse the whole request. It is taken out, and the rest is sent. */
async function sendPart(
  part: readonly FixtureToImport[],
  send: (fixtures: readonly FixtureToImport[]) => Promise<{ readonly items: readonly ImportItem[] }>,
): Promise<ImportItem[]> {
  const items: ImportItem[] = [];
  for (let rest = part; rest.length > 0;) {
    try {
      return [...items, ...(await send(rest)).items];
    } catch (error) {
      const errors = error instanceof BookError ? error.problem.facts["errors"] : undefined;
      const [{ path = "", message = "" } = {}] = (errors ?? []) as readonly {
        path?: string;
        message?: string;
      }[];
      const [, at, field = ""] = /^\/fixtures\/(\d+)(.*)$/.exec(path) ?? [];
      if (at === undefined) throw error;
      if (at !== "0") items.push(...(await sendPart(rest.slice(0, Number(at)), send)));
      const ref = rest[Number(at)]?.ref ?? "";
      items.push({
        ref,
        result: "refused",
        code: "invalid_request",
        detail: message,
        errors: [{ path: field, message }],
      });
      rest = rest.slice(Number(at) + 1);
    }
  }
  return items;
}

function* partsOf(fixtures: readonly FixtureToImport[], most: number): Generator<FixtureToImport[]> {
  let part: FixtureToImport[] = [];
  let bytes = 0;
  for (const fixture of fixtures) {
    const size = new TextEncoder().encode(JSON.stringify(fixture)).length + 1;
    if (part.length === most || (part.length > 0 && bytes + size > REQUEST_BYTES_MAX)) {
      yield part;
      [part, bytes] = [[], 0];
    }
    part.push(fixture);
    bytes += size;
  }
  yield part;
}
