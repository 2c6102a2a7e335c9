import { Type } from "typebox";

/** How far the owner has set the site up. auth-server reports it, and the node knows what its kind of book needs. */
export const SiteSetup = Type.Object({
  /** The fields of the site that have no value. */
  empty: Type.Array(Type.String()),
  admins: Type.Number(),
  /** The ids of the items that an admin has dismissed. */
  dismissed: Type.Array(Type.String()),
});
export type SiteSetup = Type.Static<typeof SiteSetup>;
