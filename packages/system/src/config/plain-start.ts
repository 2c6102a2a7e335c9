// A plain start is somebody's first look at the product. Only there may an admin kill nodes from the page.
import type { Marker } from "../data-folder/data-folder.ts";
import type { Settings } from "./settings.ts";

const OTHER_PAYMENTS = /"payments"\s*:\s*"(?!self")/;

export function isRoom(env: NodeJS.ProcessEnv): boolean {
  return env["QUORUMBOOK_ROOM"] === "1";
}

/** `init` always names the book, and chooses other payments than `self`. Either is enough, because people edit its file. */
export function isSetUp(env: NodeJS.ProcessEnv): boolean {
  return (
    Boolean(env["QUORUMBOOK_SITE_NAME"]) ||
    (!isRoom(env) && OTHER_PAYMENTS.test(env["QUORUMBOOK_RULES"] ?? ""))
  );
}

export function isPlainStart(
  { demo, domain, placement, entryPoint }: Settings,
  env: NodeJS.ProcessEnv,
  { isPlain }: Pick<Marker, "isPlain">,
): boolean {
  // A room's origin is only the address for its phones.
  const hasOrigin = Boolean(env["QUORUMBOOK_ORIGIN"]) && !isRoom(env);
  const isPublished = domain !== undefined || placement !== undefined || hasOrigin;
  return isPlain === true && !isSetUp(env) && !demo && !isPublished && entryPoint === "gateway";
}
