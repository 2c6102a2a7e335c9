// The texts of a club that plays for points. They load with their pages.
import { de } from "./round/de.ts";
import { en } from "./round/en.ts";
import { es } from "./round/es.ts";
import { it } from "./round/it.ts";

export const words = { de, es, it }[document.documentElement.lang] ?? en;
