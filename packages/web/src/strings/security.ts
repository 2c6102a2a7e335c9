// The texts about sessions and passkeys. They load with their pages, after the reader's language is known.
import { de } from "./security/de.ts";
import { en } from "./security/en.ts";
import { es } from "./security/es.ts";
import { it } from "./security/it.ts";
import { inLanguage } from "./in-language.ts";

export const security = inLanguage({ en, de, es, it });
