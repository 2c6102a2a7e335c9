// The page's title and manifest with the owner's name. Link previews and installed apps read them without a script.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { PRODUCT_NAME, type Site } from "./site.ts";

/** Returns undefined if the built file will do. */
export async function brandedPage(webRoot: string, { name }: Site): Promise<string | undefined> {
  if (name === PRODUCT_NAME) return undefined;
  const text = name.replaceAll(/[&<>]/g, (sign) => ({ "&": "&amp;", "<": "&lt;" })[sign] ?? "&gt;");
  const page = await readFile(join(webRoot, "index.html"), "utf8");
  return page.replace(/<title>[^<]*<\/title>/, () => `<title>${text}</title>`);
}

/** Returns undefined if the built file will do. */
export async function brandedManifest(
  webRoot: string,
  { name, colour, logo }: Site,
): Promise<string | undefined> {
  if (name === PRODUCT_NAME && colour === null && logo === null) return undefined;
  const built = JSON.parse(await readFile(join(webRoot, "manifest.json"), "utf8")) as { icons?: object[] };
  // The built icons stay, because a browser installs a page only with an icon of a known size.
  const icons = [...(built.icons ?? []), ...(logo === null ? [] : [{ src: logo, sizes: "any" }])];
  return JSON.stringify({
    ...built,
    name,
    short_name: name,
    ...(colour !== null && { theme_color: colour }),
    icons,
  });
}
