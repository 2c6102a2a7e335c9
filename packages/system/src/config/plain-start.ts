// A plain start is somebody's first look at the product. Only there may an admin kill nodes from the page.
import type { Marker } from "../data-folder/data-folder.ts";
import type { Settings } from "./settings.ts";

const OTHER_PAYMENTS = /"payments"\s*:\s*"(?!self")/;
const NO_PAYMENTS = /"payments"\s*:\s*"none"/;

export function isRoom(env: NodeJS.ProcessEnv): boolean {
  return env["QUORUMBOOK_ROOM"] === "1";
}

/** Whether the settings would open a site's book. */
export function isSite(env: NodeJS.ProcessEnv): boolean {
  return /"site"\s*:\s*\{/.test(env["QUORUMBOOK_RULES"] ?? "");
}

/** `init` always names the book, and chooses other payments than `self`. Either is enough, because people edit its file. */
export function isSetUp(env: NodeJS.ProcessEnv): boolean {
  return (
    Boolean(env["QUORUMBOOK_SITE_NAME"]) ||
    isSite(env) ||
    (!isRoom(env) && OTHER_PAYMENTS.test(env["QUORUMBOOK_RULES"] ?? ""))
  );
}

export function isPlainStart(
  settings: Settings,
  env: NodeJS.ProcessEnv,
  { isPlain }: Pick<Marker, "isPlain">,
): boolean {
  return isPlain === true && !isSetUp(env) && isUnpublished(settings, env);
}

/** The first start of a club without a public name. Its organiser gets a sign-in link, and no other route of a plain start. */
export function isClubsFirstStart(
  settings: Settings,
  env: NodeJS.ProcessEnv,
  { adminMade }: Pick<Marker, "adminMade">,
): boolean {
  return (
    !adminMade &&
    !isRoom(env) &&
    NO_PAYMENTS.test(env["QUORUMBOOK_RULES"] ?? "") &&
    isUnpublished(settings, env)
  );
}

function isUnpublished({ demo, domain, placement, entryPoint }: Settings, env: NodeJS.ProcessEnv): boolean {
  // A room's origin is only the address for its phones.
  const hasOrigin = Boolean(env["QUORUMBOOK_ORIGIN"]) && !isRoom(env);
  const isPublished = domain !== undefined || placement !== undefined || hasOrigin;
  return !demo && !isPublished && entryPoint === "gateway";
}
