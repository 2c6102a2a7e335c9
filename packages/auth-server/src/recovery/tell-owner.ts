// Mails an account's owner when a way into it has changed, so that they notice a thief.
import type { Language } from "@quorumbook/server-kit";
import type { FastifyRequest } from "fastify";
import { originOf } from "../http/request-origin.ts";
import type { Services } from "../services.ts";
import type { UserId } from "../units.ts";
import { type Change, changeLetter } from "./letters.ts";

const HOUR_MS = 3_600_000;
/** A thief who uses these up has warned the owner ten times. */
const MAILS_AN_HOUR = 10;

interface Mailbox {
  readonly to: string | null;
  readonly language: Language;
}

/**
 * The change is done by now, so a failure is only logged.
 *
 * @param earlier the mailbox before the change, so that a thief chooses neither the warning's address nor its language
 */
export async function tellOwner(
  { outbox, recovery, tickets, site, accounts }: Services,
  request: FastifyRequest,
  userId: UserId,
  change: Change,
  earlier?: Mailbox,
): Promise<void> {
  if (outbox === undefined) return;
  const giveUp = (reason: unknown): void =>
    request.log.error({ reason: String(reason), userId, change }, "could not tell an owner of a change");
  try {
    const { to, language } = earlier ?? (await mailboxOf({ recovery }, userId));
    if (to === null || !(await tickets.takeTurn(`changes of ${userId}`, MAILS_AN_HOUR, HOUR_MS))) return;
    const { username = "" } = (await accounts.users.findCredentialsById(userId)) ?? {};
    const { name: siteName, helpUrl } = await site.read();
    const device = change === "passkeysReset" ? undefined : originOf(request).device;
    const letter = changeLetter(language, {
      siteName,
      helpUrl,
      username,
      change,
      at: accounts.clock(),
      device,
    });
    outbox.post({ to, siteName, ...letter }, giveUp);
  } catch (error) {
    giveUp(error);
  }
}

export async function mailboxOf({ recovery }: Pick<Services, "recovery">, userId: UserId): Promise<Mailbox> {
  return { to: await recovery.addressOf(userId), language: await recovery.languageOf(userId) };
}
