// Loads the reader's language. Dates follow it, while numbers follow the browser's locale.
import type { SportLanguage } from "@quorumbook/betting-core/internal";
import { knownLanguage, type Language } from "@quorumbook/server-kit/text";
import { reloadWhenUp } from "../api/reload.ts";
import { preferences } from "./client.ts";
import { strings } from "../strings/first-load.ts";
import { chooseLocale } from "../text/locale.ts";

/** The key's type also makes the compiler ask for the names of the sports in a new language. */
const TABLES: Record<Language & SportLanguage, () => Promise<typeof strings>> = {
  en: async () => strings,
  de: async () => (await import("../strings/de.ts")).de,
  es: async () => (await import("../strings/es.ts")).es,
  it: async () => (await import("../strings/it.ts")).it,
};

/** Call it before anything is drawn. Choosing another language loads the page again. */
export async function loadLanguage(): Promise<void> {
  const chosen = preferences.language.peek();
  preferences.language.subscribe((next) => next === chosen || void reloadWhenUp());
  const [language = "en"] = [chosen, ...navigator.languages].flatMap((tag) => knownLanguage(tag) ?? []);
  try {
    Object.assign(strings, await TABLES[language]());
    document.documentElement.lang = language;
    chooseLocale(language, navigator.languages);
  } catch (cause) {
    console.warn(`the texts for "${language}" could not be loaded; the page stays English`, cause);
  }
}
