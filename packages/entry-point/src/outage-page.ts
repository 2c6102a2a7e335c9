// The page that a browser gets while no server answers. It needs no script and no other file.
import { type Language, LANGUAGES } from "@quorumbook/server-kit";

const TEXTS: Record<Language, string> = {
  en: "The site cannot be reached at the moment. This page tries again by itself.",
  de: "Die Seite ist gerade nicht erreichbar. Sie lädt von selbst neu.",
  es: "El sitio no está disponible ahora. Esta página lo reintenta sola.",
  it: "Il sito non è raggiungibile al momento. Questa pagina riprova da sola.",
};

/** deploy/nginx has a copy, which a test compares with this one. */
export const OUTAGE_PAGE: string =
  '<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">' +
  '<meta http-equiv="refresh" content="3"><title>Back soon</title><main><h1>Back soon</h1>' +
  LANGUAGES.map((language) => `<p lang="${language}">${escaped(TEXTS[language])}`).join("") +
  "</main>";

/** The result is ASCII without quotes, so it also fits into a string of nginx's. */
function escaped(text: string): string {
  return text.replaceAll(/[^\w .,]/gu, (character) => `&#${character.codePointAt(0)};`);
}
