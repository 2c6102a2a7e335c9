import type { Draft } from "../../site.ts";

/** What each part of the site's form gets. */
export interface DraftPart {
  readonly draft: Draft;
  readonly change: (fields: Partial<Draft>) => void;
}
