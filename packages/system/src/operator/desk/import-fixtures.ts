// `quorumbook import`: previews a file of fixtures, then sends it in parts.
import type { ImportItem, NewFixture } from "@quorumbook/client";
import { InputError } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { Refused } from "../online/api.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { readInputFile } from "./input-file.ts";

/** Few enough to be answered within a request's time limit. */
const IMPORTED_AT_ONCE = 25;
/** As many as a request takes, because a preview adds up margins only within one request. */
const PREVIEWED_AT_ONCE = 500;
const REQUEST_BYTES_MAX = 1_000_000;

interface Listed {
  readonly fixture: NewFixture;
  /** Where a field of the fixture is in the file. */
  placeOf(path: string): string;
}

export async function importFixtures(context: Context, file: string, options: PreviewOptions): Promise<void> {
  const { output } = context;
  const listed = await readFixtures(file);
  let items = await send(context, listed, true);
  if (await confirm(output, options, { json: { items }, words: summary("Preview", items, listed) })) {
    items = await send(context, listed, false);
    output.answer({ items }, summary("Imported", items, listed));
  }
  const refused = items.filter(({ result }) => result === "refused").length;
  if (refused === 0) return;
  throw new CommandError(
    `${refused} of ${items.length} fixtures refused. Correct them and import the file again`,
  );
}

async function readFixtures(file: string): Promise<readonly Listed[]> {
  // Loaded here, because it compiles schemas that no other command needs.
  const { cellOf, readFixturesCsv } = await import("@quorumbook/node-server/fixtures-csv");
  return readInputFile(file, async (text) => {
    if (/\.json$/i.test(file) || /^\s*(\{|\[\s*[{\]])/.test(text)) return fromJson(JSON.parse(text));
    return (await readFixturesCsv(text)).map((read) => ({
      fixture: read.fixture,
      placeOf: (path) => {
        const { row, column } = cellOf(read, path);
        return path === "" ? `row ${row}` : `row ${row}, column ${column}`;
      },
    }));
  });
}

/** The server checks the fixtures themselves, in the preview. */
function fromJson(json: unknown): Listed[] {
  const fixtures = json instanceof Object && "fixtures" in json ? json.fixtures : json;
  if (!Array.isArray(fixtures) || fixtures.length === 0) {
    throw new InputError('the JSON must be {"fixtures": […]} with at least one fixture');
  }
  return fixtures.map((fixture: NewFixture, at) => ({
    fixture,
    placeOf: (path) => `/fixtures/${at}${path}`,
  }));
}

async function send(
  { desk, output }: Context,
  listed: readonly Listed[],
  dryRun: boolean,
): Promise<ImportItem[]> {
  const items: ImportItem[] = [];
  for (const part of partsOf(listed, dryRun ? PREVIEWED_AT_ONCE : IMPORTED_AT_ONCE)) {
    const first = items.length;
    if (first > 0 && !dryRun) output.progress(`${first} of ${listed.length} fixtures sent`);
    try {
      items.push(...(await desk.ask((commands) => commands.importFixtures(part, { dryRun }))).items);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      // The server counts within the part; the reader needs the place in the file.
      error.message = error.message.replaceAll(/(?<=\/fixtures\/)\d+/g, (at) => String(first + Number(at)));
      throw error;
    }
  }
  return items;
}

function* partsOf(listed: readonly Listed[], most: number): Generator<NewFixture[]> {
  let part: NewFixture[] = [];
  let bytes = 0;
  for (const { fixture } of listed) {
    const size = Buffer.byteLength(JSON.stringify(fixture));
    if (part.length === most || (part.length > 0 && bytes + size > REQUEST_BYTES_MAX)) {
      yield part;
      [part, bytes] = [[], 0];
    }
    part.push(fixture);
    bytes += size;
  }
  yield part;
}

function summary(title: string, items: readonly ImportItem[], listed: readonly Listed[]): string {
  const refusals = items.flatMap((item, at) => {
    if (item.result !== "refused") return [];
    const { path = "", message = item.detail } = item.errors?.[0] ?? {};
    return `${listed[at]?.placeOf(path)} (${item.ref}): ${item.code}: ${message}`;
  });
  const counts = ["created", "changed", "same", "refused"].map(
    (result) => `${items.filter((item) => item.result === result).length} ${result}`,
  );
  return [...refusals, `${title}: ${counts.join(", ")}`].join("\n");
}
