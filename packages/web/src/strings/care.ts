// The texts that look after a customer: prompts, confirmations, notices and the betting rules. They load with their parts.
import { de } from "./safer-gambling/de.ts";
import { en } from "./safer-gambling/en.ts";
import { es } from "./safer-gambling/es.ts";
import { it } from "./safer-gambling/it.ts";
import { inLanguage } from "./in-language.ts";

export const care = inLanguage({ en, de, es, it });
