// Mails customers what was decided on their verification or withdrawal. They wait for it, so they need not ask for it.
import type { Bulletin } from "@quorumbook/server-kit";
import { MAIL_WORDS, paragraphs } from "../mail/words.ts";
import { parseUserId } from "../units.ts";
import { RETRY_MS } from "./claims.ts";
import { moneyOf } from "./compose.ts";
import type { Pass } from "./send-news.ts";

type Decision = NonNullable<Bulletin["decisions"]>[number];

/** The mailer remembers how far it has read only to save work: the claims keep a mail from going out twice. */
export function decisionMailer(): (pass: Pass) => Promise<void> {
  let afterId = 0;
  let restoredAs: string | null = null;
  let heldSince: number | undefined;
  let retryAt = Infinity;

  return async (pass) => {
    const { accounts, news, outbox, readBook, recovery } = pass.services;
    if (outbox === undefined || readBook === undefined || !(await recovery.hasCustomerAddress())) return;
    if (retryAt <= accounts.clock()) [afterId, retryAt] = [0, Infinity];
    await news.claims.forgetOld();
    for (;;) {
      const bulletin = await readBook<Bulletin>(`/api/admin/bulletin?decisionsAfter=${afterId}`, "support");
      if (bulletin.restoredAs !== restoredAs) {
        // A restored book gives the lost ids out again.
        [afterId, restoredAs, heldSince] = [0, bulletin.restoredAs, accounts.clock()];
        return;
      }
      // The lost system may have mailed earlier decisions, but it cannot know new ones. So these need no admin's word.
      const from = (await news.hold.sendsFrom(restoredAs)) ?? (heldSince ??= accounts.clock());
      if (!bulletin.decisions?.length) return;
      for (const decision of bulletin.decisions) {
        if (pass.signal.aborted) return;
        const isPutOff =
          Date.parse(decision.at) >= from && (await mail(pass, bulletin, decision)) === "later";
        afterId = decision.id;
        if (!isPutOff) continue;
        // The mail server may be away, so the others wait for the next pass.
        retryAt = accounts.clock() + RETRY_MS;
        return;
      }
    }
  };
}

async function mail(
  { services, warn }: Pass,
  { currency }: Bulletin,
  decision: Decision,
): Promise<"done" | "later"> {
  const { accounts, news, outbox, pageOrigin, recovery, site } = services;
  const { id, at, kind, amount } = decision;
  const userId = parseUserId(decision.userId);
  const user = userId && (await accounts.users.findCredentialsById(userId));
  if (user === undefined || user.disabled) return "done";
  const to = await recovery.addressOf(user.id);
  const occasion = { topic: "decision", id: `${id} ${at}` } as const;
  if (to === null || !(await news.claims.take(occasion, user.id))) return "done";

  const language = await recovery.languageOf(user.id);
  const { name: siteName } = await site.read();
  const words = MAIL_WORDS[language];
  const { subject, next } = words.decisions[kind];
  const facts = [
    `${words.account}: ${user.username}`,
    ...(amount === undefined ? [] : [`${words.amount}: ${moneyOf({ language, currency }, amount)}`]),
  ];
  const text = paragraphs(`${subject}.`, facts.join("\n"), next, `${pageOrigin}/account`);
  const delivery = await outbox?.sendOnce({ to, siteName, subject: `${siteName}: ${subject}`, text });
  if (delivery === undefined || delivery.type === "sent") return "done";
  warn({ channel: "mail", userId, reason: delivery.reason }, "a message was not delivered");
  if (delivery.type !== "later") return "done";
  await news.claims.giveBack(occasion, user.id);
  return "later";
}
