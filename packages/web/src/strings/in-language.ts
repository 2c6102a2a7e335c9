// Picks the reader's texts from a table that loads with its page, after the language is known.
import { knownLanguage, type Language } from "@quorumbook/server-kit/text";

export function pageLanguage(): Language {
  return knownLanguage(document.documentElement.lang) ?? "en";
}

export function inLanguage<Texts>(table: Readonly<Record<Language, Texts>>): Texts {
  return table[pageLanguage()];
}
