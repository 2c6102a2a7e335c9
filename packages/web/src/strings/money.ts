// The texts about payments, the allowance and the club's table. They load with their pages.
import { de } from "./money/de.ts";
import { en } from "./money/en.ts";
import { es } from "./money/es.ts";
import { it } from "./money/it.ts";
import { inLanguage } from "./in-language.ts";

export const money = inLanguage({ en, de, es, it });
