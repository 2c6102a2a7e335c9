// The texts about what became of a request. They load at the sign-in.
import { inLanguage } from "./in-language.ts";
import { de } from "./writes/de.ts";
import { en } from "./writes/en.ts";
import { es } from "./writes/es.ts";
import { it } from "./writes/it.ts";

export const writeWords = inLanguage({ en, de, es, it });
