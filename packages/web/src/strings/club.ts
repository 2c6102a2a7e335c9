// The texts about a club's rounds, seasons and picks. They load with their pages.
import { de } from "./club/de.ts";
import { en } from "./club/en.ts";
import { es } from "./club/es.ts";
import { it } from "./club/it.ts";
import { inLanguage } from "./in-language.ts";

export const club = inLanguage({ en, de, es, it });
