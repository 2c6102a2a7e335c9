// The texts about payments, the allowance and the club's table. They load with their pages.
import { de } from "./money/de.ts";
import { en } from "./money/en.ts";
import { es } from "./money/es.ts";
import { it } from "./money/it.ts";

export const money = { de, es, it }[document.documentElement.lang] ?? en;
