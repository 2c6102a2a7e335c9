/** A write was refused, because a restored book has replaced this site. Nothing was changed. */
export class SiteEndedError extends Error {
  override readonly name = "SiteEndedError";

  constructor() {
    super("A restored book has replaced this site, so its accounts cannot be changed. Use the new site.");
  }
}
