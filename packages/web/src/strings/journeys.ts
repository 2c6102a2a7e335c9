// The texts that tell a customer the next step.
import { de } from "./journeys/de.ts";
import { en } from "./journeys/en.ts";
import { es } from "./journeys/es.ts";
import { it } from "./journeys/it.ts";
import { inLanguage } from "./in-language.ts";

export const journeys = inLanguage({ en, de, es, it });
