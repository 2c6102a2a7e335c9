// What a chat shows for a link to the site. Its robot runs no script, so the server must name the subject.
import { askBook } from "../news/book-reader.ts";
import type { Site } from "./site.ts";

export interface Preview {
  readonly title: string;
  readonly description?: string;
}

/** Returns undefined if the address has no subject of its own, or if the book does not name it in time. */
export type LinkPreviews = (address: string, site: Site) => Promise<Preview | undefined>;

/** A visitor's page waits for the book's answer too. */
const TIMEOUT_MS = 1_500;
/** Anybody can ask for pages, so only this many a second cause a request to the book. */
const READS_MAX = 10;

export function linkPreviews(bookUrl: string | undefined, now = () => performance.now()): LinkPreviews {
  let counted = { since: now(), reads: 0 };

  /** It sends no token, so a preview shows nothing that a private club hides from strangers. */
  async function read<Answer>(path: string): Promise<Answer | undefined> {
    if (now() - counted.since >= 1_000) counted = { since: now(), reads: 0 };
    if (bookUrl === undefined || ++counted.reads > READS_MAX) return undefined;
    const reply = await askBook(bookUrl, path, undefined, { timeoutMs: TIMEOUT_MS }).catch(() => undefined);
    return reply?.answer as Answer | undefined;
  }

  // No text comes from the address itself, or anybody could put their words under the owner's name.
  return async (address, { pages }) => {
    const [, fixtureId] = /^\/matches\/(\d{1,10})\/?(?:\?|$)/.exec(address) ?? [];
    if (fixtureId) {
      const match = await read<{ name: string; competition: string; round?: string }>(
        `/api/fixtures/${fixtureId}`,
      );
      return (
        match && {
          title: match.name,
          description: [match.competition, match.round].filter(Boolean).join(" · "),
        }
      );
    }
    const [, gameId] = /^\/(?:games\/|slip\?picks=)(\d{1,10})\b/.exec(address) ?? [];
    if (gameId) {
      const market = await read<{ question: string }>(`/api/games/${gameId}`);
      return market && { title: market.question };
    }
    const [, slug] = /^\/pages\/([^/?]+)/.exec(address) ?? [];
    return pages.find((page) => page.slug === slug);
  };
}
