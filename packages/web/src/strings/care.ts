// The texts that look after a customer: prompts, confirmations, notices and the betting rules. They load with their parts.
import { de } from "./care/de.ts";
import { en } from "./care/en.ts";
import { es } from "./care/es.ts";
import { it } from "./care/it.ts";
import { inLanguage } from "./in-language.ts";

export const care = inLanguage({ en, de, es, it });
