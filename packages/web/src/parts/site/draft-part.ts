import type { Draft } from "../../page/site.ts";

/** What each part of the site's form gets. */
export interface DraftPart {
  readonly draft: Draft;
  readonly change: (fields: Partial<Draft>) => void;
}
