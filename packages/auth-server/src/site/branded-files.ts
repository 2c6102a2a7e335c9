// The page's title and manifest with the owner's name. Link previews and installed apps read them without a script.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { PRODUCT_NAME } from "../product-name.ts";
import type { Preview } from "./link-preview.ts";
import type { Site } from "./site.ts";

const ENTITIES: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Returns undefined if the built file will do. */
export async function brandedPage(
  webRoot: string,
  { name, logo }: Site,
  origin: string,
  preview: Preview | undefined,
): Promise<string | undefined> {
  if (name === PRODUCT_NAME && logo === null && preview === undefined) return undefined;
  const title = preview ? `${preview.title} · ${name}` : name;
  const tags = Object.entries({
    site_name: name,
    title: preview?.title ?? name,
    description: preview?.description,
    image: logo && origin + logo,
  }).map(([property, text]) => (text ? `<meta property="og:${property}" content="${escaped(text)}" />` : ""));
  const page = await readFile(join(webRoot, "index.html"), "utf8");
  return page
    .replace(/<title>[^<]*<\/title>/, () => `<title>${escaped(title)}</title>`)
    .replace("</head>", () => `${tags.join("")}</head>`);
}

function escaped(text: string): string {
  return text.replaceAll(/[&<>"]/g, (sign) => ENTITIES[sign] ?? "");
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
