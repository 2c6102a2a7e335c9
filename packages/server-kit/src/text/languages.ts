// The languages in which customers read pages, mails and messages.

/** Every table of texts is a `Record<Language, …>`, so a new language does not compile until each table has it. */
export const LANGUAGES = ["en", "de", "es", "it"] as const;
export type Language = (typeof LANGUAGES)[number];

/** What each language calls itself. */
export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  en: "English",
  de: "Deutsch",
  es: "Español",
  it: "Italiano",
};

/** The language of a tag such as `de-AT`, if it is one of ours. */
export function knownLanguage(tag: string | null | undefined): Language | undefined {
  return LANGUAGES.find((known) => known === tag?.split("-")[0]);
}
