// The words of the mails about an account.
import type { Language } from "@quorumbook/server-kit";
import { de } from "./words/de.ts";
import { en } from "./words/en.ts";
import { es } from "./words/es.ts";
import { it } from "./words/it.ts";

export const MAIL_WORDS: Record<Language, typeof en> = { en, de, es, it };

export function paragraphs(...texts: readonly string[]): string {
  return `${texts.join("\n\n")}\n`;
}
