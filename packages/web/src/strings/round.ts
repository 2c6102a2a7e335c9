// The texts of a club that plays for points. They load with their pages.
import { de } from "./round/de.ts";
import { en } from "./round/en.ts";
import { es } from "./round/es.ts";
import { it } from "./round/it.ts";
import { inLanguage } from "./in-language.ts";

export const words = inLanguage({ en, de, es, it });
