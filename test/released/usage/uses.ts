// Files, settings and scripts as users have them. A release goes through them once, when it is stored, and today's code in
// each test.

import { MATCH_FILES, RESULT_FILES } from "./files.ts";
import { MATCH_DAY, NIGHT } from "./scripts.ts";
import { SETTINGS } from "./settings.ts";
import { type Shortcut, Site } from "./site.ts";
import { STATEMENTS } from "./statements.ts";
import type { Uses } from "./use.ts";

/** They share one book, in this order. */
const USES: Uses = { ...SETTINGS, ...MATCH_FILES, ...RESULT_FILES, ...MATCH_DAY, ...NIGHT, ...STATEMENTS };

export type Outcome = { readonly gave: unknown } | { readonly failed: string };

/** @param program the file of the command `quorumbook` */
export async function outcomesOf(
  program: string,
  shortcut?: Shortcut,
  rewrite?: Site["rewrite"],
): Promise<Record<string, Outcome>> {
  const site = await Site.open(program);
  site.shortcut = shortcut;
  site.rewrite = rewrite;
  const outcomes: Record<string, Outcome> = {};
  try {
    for (const [name, use] of Object.entries(USES)) {
      outcomes[name] = await use(site).then(
        (gave) => ({ gave: JSON.parse(JSON.stringify(gave ?? null)) as unknown }),
        (error: unknown) => ({ failed: String(error).replaceAll(site.folder, ".") }),
      );
      // Without a book, each further request would wait for its time-out.
      if (site.admin === "") throw new Error(`${name}: ${JSON.stringify(outcomes[name])}`);
    }
  } finally {
    await site.close();
  }
  return outcomes;
}
