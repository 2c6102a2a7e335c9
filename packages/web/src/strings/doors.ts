// The texts about getting in. They load with their pages, after the reader's language is known.
import { de } from "./doors/de.ts";
import { en } from "./doors/en.ts";
import { es } from "./doors/es.ts";
import { it } from "./doors/it.ts";
import { inLanguage } from "./in-language.ts";

export const doors = inLanguage({ en, de, es, it });
