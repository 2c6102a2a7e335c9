// How the owner presents the site: name, logo, colour, texts, links and pages.
import { hash } from "node:crypto";
import type { Attribution } from "../storage/audit-log.ts";
import { BASELINE_FIELDS } from "../backup/baseline.ts";
import { BOOK_GUARDS } from "../guards/account-guards.ts";
import { LOSS_ACCEPTED } from "../storage/accepted-loss.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import { COMPETITION_ROWS, type SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import type { UserId } from "../units.ts";

export const ODDS_FORMATS = ["decimal", "fractional", "american"] as const;

interface PageLink {
  /** The page's address is `/pages/SLUG`. */
  readonly slug: string;
  readonly title: string;
}

/** Without a text, the page keeps the one that it has. */
export type PageChange = PageLink & { readonly text?: string };

export interface Site {
  readonly name: string;
  readonly showNames: boolean;
  /** The path of the picture. It changes with the picture, so browsers may keep it. */
  readonly logo: string | null;
  readonly colour: string | null;
  readonly language: string | null;
  readonly oddsFormat: (typeof ODDS_FORMATS)[number] | null;
  /** The ids of fixtures. */
  readonly featured: number[];
  readonly pages: PageLink[];
  readonly notice: string | null;
  readonly payText: string | null;
  readonly verificationText: string | null;
  readonly termsUrl: string | null;
  readonly helpUrl: string | null;
  readonly ageMin: number | null;
  /** The ids of items on the list of what needs a person. Visitors do not get them. */
  readonly dismissedAdvice?: string[];
}

/** What holds until an admin sets it. */
export type SiteDefaults = Pick<Site, "name" | "showNames">;

/** Null takes a field back to its default. The logo is the picture itself. */
export type SiteChange = {
  readonly [Field in Exclude<keyof Site, "logo" | "pages">]?: Site[Field] | null;
} & {
  readonly logo?: Buffer | null;
  readonly pages?: readonly PageChange[];
};

/** @throws StoreError from every method */
export interface SiteStore {
  read(): Promise<Site>;
  picture(): Promise<Buffer | undefined>;
  pageText(slug: string): Promise<string>;
  /**
   * @param decide sees the site inside the transaction, so no other server's change comes between. It may run again
   * @returns whether anything has changed. Only that is written to the access log
   */
  change(
    decide: (now: Site, pageText: (slug: string) => string) => SiteChange,
    by: Attribution & { readonly actor: UserId },
  ): Promise<boolean>;
}

const UNSET = {
  logo: null,
  colour: null,
  language: null,
  oddsFormat: null,
  featured: [],
  pages: [],
  notice: null,
  payText: null,
  verificationText: null,
  termsUrl: null,
  helpUrl: null,
  ageMin: null,
};
/** The row with the logo's bytes. Only the logo's own route reads it. */
const PICTURE = "picture";
/** The text of each page has a row whose name begins with this, so that reading the site stays cheap. */
const PAGE_TEXT = "page:";

export function sqlSiteStore(database: SqlDatabase, defaults: SiteDefaults): SiteStore {
  const rows = database.queries.selectFrom("site").selectAll();
  const readIn = async (queries: SqlDatabase["queries"]): Promise<Site> => {
    const stored = await queries
      .selectFrom("site")
      .selectAll()
      .where("field", "not in", [PICTURE, LOSS_ACCEPTED, BOOK_GUARDS, ...BASELINE_FIELDS])
      .where("field", "not like", `${PAGE_TEXT}%`)
      .where("field", "not like", `${COMPETITION_ROWS}%`)
      .execute();
    const fields = stored.map(({ field, content }) => [field, JSON.parse(content) as unknown] as const);
    return { ...UNSET, ...defaults, ...Object.fromEntries(fields) };
  };
  return {
    read: () => guarded(database, () => readIn(database.queries)),

    picture: () =>
      guarded(database, async () => {
        const row = await rows.where("field", "=", PICTURE).executeTakeFirst();
        return row && Buffer.from(JSON.parse(row.content) as string, "base64");
      }),

    pageText: (slug) =>
      guarded(database, async () => {
        const row = await rows.where("field", "=", textField(slug)).executeTakeFirst();
        return row ? (JSON.parse(row.content) as string) : "";
      }),

    change: (decide, by) =>
      inTransaction(database, async (trx) => {
        // An unset field has no row to lock, but there is always an admin. SQLite has only one writer anyway.
        if (database.kind === "mysql")
          await trx
            .selectFrom("users")
            .select("id")
            .where("role", "=", "admin")
            .orderBy("id")
            .forUpdate()
            .execute();
        const stored = await trx.selectFrom("site").selectAll().execute();
        const contents = new Map(stored.map(({ field, content }) => [field, content]));
        const pageText = (slug: string) => JSON.parse(contents.get(textField(slug)) ?? '""') as string;
        const { logo, pages, ...texts } = decide(await readIn(trx), pageText);
        const named = {
          ...texts,
          ...(logo !== undefined && logoFields(logo)),
          ...(pages && pageFields(pages, stored)),
        };
        const changed = Object.entries(named).filter(
          ([field, value]) => (contents.get(field) ?? "null") !== JSON.stringify(value),
        );
        if (changed.length === 0) return false;
        for (const [field, value] of changed) {
          if (value === null) await trx.deleteFrom("site").where("field", "=", field).execute();
          else
            await trx
              .replaceInto("site")
              .values({ field, content: JSON.stringify(value) })
              .execute();
        }
        const names = changed.map(([field]) =>
          field === PICTURE ? "logo" : field.startsWith(PAGE_TEXT) ? "pages" : field,
        );
        await insertAudit(trx, {
          ...by,
          userId: by.actor,
          action: "site_changed",
          after: [...new Set(names)].join(","),
        });
        return true;
      }),
  };
}

function logoFields(picture: Buffer | null) {
  return {
    logo: picture && `/api/auth/site/logo?v=${hash("sha256", picture).slice(0, 16)}`,
    [PICTURE]: picture?.toString("base64") ?? null,
  };
}

/** The list of pages, their new texts, and null for the text of each page that is gone. */
function pageFields(pages: readonly PageChange[], stored: readonly { field: string }[]) {
  const texts = new Map<string, string | null>();
  for (const { field } of stored) if (field.startsWith(PAGE_TEXT)) texts.set(field, null);
  for (const { slug, text } of pages) {
    if (text === undefined) texts.delete(textField(slug));
    else texts.set(textField(slug), text);
  }
  return { pages: pages.map(({ slug, title }) => ({ slug, title })), ...Object.fromEntries(texts) };
}

/** A slug can be longer than the name of a row. */
function textField(slug: string): string {
  return PAGE_TEXT + hash("sha256", slug).slice(0, 24);
}
