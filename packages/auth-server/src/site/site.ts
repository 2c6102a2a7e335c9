// How the owner presents the site: name, logo, colour, texts and links.
import { hash } from "node:crypto";
import type { Attribution } from "../audit/audit-log.ts";
import { BOOK_GUARDS } from "../guards/account-guards.ts";
import { LOSS_ACCEPTED } from "../storage/accepted-loss.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import type { UserId } from "../units.ts";

export const PRODUCT_NAME = "Quorumbook";

export interface Site {
  readonly name: string;
  readonly showNames: boolean;
  /** The path of the picture. It changes with the picture, so browsers may keep it. */
  readonly logo: string | null;
  readonly colour: string | null;
  readonly notice: string | null;
  readonly payText: string | null;
  readonly verificationText: string | null;
  readonly termsUrl: string | null;
  readonly helpUrl: string | null;
  readonly ageMin: number | null;
}

/** What holds until an admin sets it. */
export type SiteDefaults = Pick<Site, "name" | "showNames">;

/** Null takes a field back to its default. The logo is the picture itself. */
export type SiteChange = { readonly [Field in Exclude<keyof Site, "logo">]?: Site[Field] | null } & {
  readonly logo?: Buffer | null;
};

/** @throws StoreError from every method */
export interface SiteStore {
  read(): Promise<Site>;
  picture(): Promise<Buffer | undefined>;
  change(change: SiteChange, by: Attribution & { readonly actor: UserId }): Promise<void>;
}

const UNSET = {
  logo: null,
  colour: null,
  notice: null,
  payText: null,
  verificationText: null,
  termsUrl: null,
  helpUrl: null,
  ageMin: null,
};
/** The row with the logo's bytes. Only the logo's own route reads it. */
const PICTURE = "picture";

export function sqlSiteStore(database: SqlDatabase, defaults: SiteDefaults): SiteStore {
  const rows = database.queries.selectFrom("site").selectAll();
  return {
    read: () =>
      guarded(database, async () => {
        const stored = await rows.where("field", "not in", [PICTURE, LOSS_ACCEPTED, BOOK_GUARDS]).execute();
        const fields = stored.map(({ field, content }) => [field, JSON.parse(content) as unknown] as const);
        return { ...UNSET, ...defaults, ...Object.fromEntries(fields) };
      }),

    picture: () =>
      guarded(database, async () => {
        const row = await rows.where("field", "=", PICTURE).executeTakeFirst();
        return row && Buffer.from(JSON.parse(row.content) as string, "base64");
      }),

    change: ({ logo, ...texts }, by) =>
      inTransaction(database, async (trx) => {
        const fields = { ...texts, ...(logo !== undefined && logoFields(logo)) };
        for (const [field, value] of Object.entries(fields)) {
          if (value === null) await trx.deleteFrom("site").where("field", "=", field).execute();
          else
            await trx
              .replaceInto("site")
              .values({ field, content: JSON.stringify(value) })
              .execute();
        }
        const after = Object.keys(fields)
          .filter((field) => field !== PICTURE)
          .join(",");
        await insertAudit(trx, { ...by, userId: by.actor, action: "site_changed", after });
      }),
  };
}

function logoFields(picture: Buffer | null) {
  return {
    logo: picture && `/api/auth/site/logo?v=${hash("sha256", picture).slice(0, 16)}`,
    [PICTURE]: picture?.toString("base64") ?? null,
  };
}
