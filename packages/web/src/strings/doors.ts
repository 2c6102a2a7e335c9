// The texts about getting in. They load with their pages, after the reader's language is known.
import { de } from "./sign-in/de.ts";
import { en } from "./sign-in/en.ts";
import { es } from "./sign-in/es.ts";
import { it } from "./sign-in/it.ts";
import { inLanguage } from "./in-language.ts";

export const doors = inLanguage({ en, de, es, it });
