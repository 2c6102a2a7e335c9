// The mails about the ways into an account. They are plain text, so a site's name is never read as markup.
import type { Language } from "@quorumbook/server-kit";
import { MAIL_WORDS, paragraphs } from "../mail/words.ts";

export type Change = keyof (typeof MAIL_WORDS)[Language]["changes"];

export function confirmationLetter(language: Language, siteName: string, username: string, url: string) {
  const words = MAIL_WORDS[language].confirmation;
  return {
    subject: words.subject(siteName),
    text: paragraphs(words.asked(username, siteName), words.open, url, words.otherwise),
  };
}

/** Several accounts may have one address, as in a family. */
export function resetLetter(
  language: Language,
  siteName: string,
  links: readonly { username: string; url: string }[],
) {
  const words = MAIL_WORDS[language].reset;
  const lines = links.map(({ username, url }) => `${words.link(username)}\n${url}`);
  return {
    subject: words.subject(siteName),
    text: paragraphs(words.asked(siteName), ...lines, words.otherwise),
  };
}

/** It has no link into the account, and names no new address: whoever reads the old mailbox may be a stranger by now. */
export function changeLetter(
  language: Language,
  facts: {
    readonly siteName: string;
    readonly helpUrl: string | null;
    readonly username: string;
    readonly change: Change;
    readonly at: number;
    readonly device: string | undefined;
  },
) {
  const { siteName, helpUrl, username, change, at, device } = facts;
  const words = MAIL_WORDS[language];
  const subject = words.atSite(words.changes[change], siteName);
  const lines = [
    `${words.account}: ${username}`,
    `${words.time}: ${new Date(at).toISOString().slice(0, 16).replace("T", " ")} UTC`,
    ...(device ? [`${words.device}: ${device}`] : []),
  ];
  const advice = `${words.warning}\n${words.report(siteName)}${helpUrl === null ? "." : `:\n\n${helpUrl}`}`;
  return { subject, text: paragraphs(`${subject}.`, lines.join("\n"), advice) };
}
