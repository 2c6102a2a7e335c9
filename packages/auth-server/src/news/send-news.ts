// One pass over the book's bulletin: it tells every receiver what they have asked for and have not been told.
import type { Bulletin, BulletinMember } from "@quorumbook/server-kit";
import type { Services } from "../services.ts";
import { workQueue } from "../passwords/work-queue.ts";
import { parseUserId } from "../units.ts";
import type { Occasion, Waiting } from "./claims.ts";
import { overdueOf, reminderOf, resultOf, startOf, type Voice } from "./compose.ts";
import type { Message } from "./message.ts";

/** A killed server loses at most this many messages, and a slow receiver blocks one place. */
const AT_ONCE = 4;

export interface Pass {
  readonly services: Services;
  /** No message is claimed once it is aborted. */
  readonly signal: AbortSignal;
  readonly warn: (facts: object, text: string) => void;
}

type Compose = (voice: Voice, member: BulletinMember | undefined) => Message | undefined;
type Club = Omit<Voice, "language">;

/** @throws CallError or StoreError; the next pass goes on where this one ended */
export async function sendNews(pass: Pass): Promise<void> {
  const { news, accounts } = pass.services;
  if (news.readBulletin === undefined || (await news.receivers.isEmpty())) return;
  const bulletin = await news.readBulletin();
  const from = await news.hold.sendsFrom(bulletin.restoredAs);
  if (from === undefined) return;
  const club = await clubOf(pass.services, bulletin);
  const isDue = ({ dueAt }: { dueAt: string }) => Date.parse(dueAt) >= from;
  for (const round of bulletin.ended.filter(isDue)) {
    const occasion = { topic: "result", id: round.id, askedBy: Date.parse(round.dueAt) } as const;
    await tellAll(pass, club, bulletin, occasion, (voice, member) => resultOf(voice, round, member));
  }
  for (const round of bulletin.coming.filter(isDue)) {
    const occasion = { topic: "reminder", id: round.id, only: "chat" } as const;
    await tellAll(pass, club, bulletin, occasion, (voice) => startOf(voice, round, accounts.clock()));
  }
  for (const { id, date, today } of bulletin.days?.filter(isDue) ?? []) {
    const compose: Compose = (voice, member) =>
      member?.lacking && reminderOf(voice, member.lacking, accounts.clock());
    // A member is looked at again when the day's matches change. They get one message about a day, and one on a day.
    await tellAll(pass, club, bulletin, { topic: "reminder", id, only: "members" }, compose, [
      { topic: "reminder", id: `about ${date}` },
      { topic: "reminder", id: `on ${today}` },
    ]);
  }
  for (const kind of ["overdue", "proposed"] as const) {
    const matches = bulletin[kind]?.filter(({ startsAt }) => isDue({ dueAt: startsAt })) ?? [];
    await tellAdmins(pass, club, kind, matches);
  }
  await news.claims.forgetOld();
}

async function clubOf(
  { site, shownNames }: Services,
  { currency, timeZone, ended }: Bulletin,
): Promise<Club> {
  const { name: siteName, showNames } = await site.read();
  const rows = showNames ? ended.flatMap(({ winners, season }) => [...winners, ...season]) : [];
  const found = await shownNames.of(rows.flatMap(({ userId }) => parseUserId(userId) ?? []));
  const names = new Map([...found].map(([id, { username, shownName }]) => [id, shownName ?? username]));
  return { currency, timeZone, siteName, names };
}

/** @param quotas further claims that a message needs. A receiver who gets no message uses up none. */
async function tellAll(
  pass: Pass,
  club: Club,
  { restoredAs }: Bulletin,
  occasion: Occasion,
  compose: Compose,
  quotas: readonly Occasion[] = [],
): Promise<void> {
  const { claims, readBulletin } = pass.services.news;
  const queue = workQueue({ concurrent: AT_ONCE, waiting: Number.POSITIVE_INFINITY });
  for (let page = await claims.waiting(occasion, ""); page.length > 0 && !pass.signal.aborted;) {
    // Bets, breaks and the round itself may have changed while the page before was sent.
    const now = await readBulletin?.({
      round: occasion.id,
      userIds: page.flatMap(({ userId }) => userId ?? []),
    });
    const rounds = occasion.topic === "reminder" ? now && [...now.coming, ...(now.days ?? [])] : now?.ended;
    if (now?.restoredAs !== restoredAs || !rounds?.some(({ id }) => id === occasion.id)) return;
    const tell = async (receiver: Waiting) => {
      // A receiver who is passed over keeps their claim too, so that no later pass asks about them.
      if (pass.signal.aborted || !(await claims.take(occasion, receiver.id))) return;
      const member = now.members.find(({ userId }) => userId === receiver.userId);
      if (receiver.channel !== "chat" && member?.isOnBreak !== false) return;
      const message = compose({ ...club, language: receiver.language }, member);
      if (message === undefined) return;
      for (const quota of quotas) if (!(await claims.take(quota, receiver.id))) return;
      // The occasion is given back last, so that its quotas are free by the time that it is.
      await deliver(pass, club, receiver, message, [...quotas, occasion]);
    };
    const outcomes = await Promise.allSettled(page.map((receiver) => queue.run(() => tell(receiver))));
    for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
    page = await claims.waiting(occasion, page.at(-1)?.id ?? "");
  }
}

/** An admin gets one message about all matches that they have not been told of. */
async function tellAdmins(
  pass: Pass,
  club: Club,
  kind: "overdue" | "proposed",
  overdue: Bulletin["overdue"],
): Promise<void> {
  const { claims } = pass.services.news;
  const occasionOf = ({ fixtureId, startsAt }: Bulletin["overdue"][number]) =>
    ({ topic: "overdue", id: `${fixtureId} ${startsAt}${kind === "proposed" ? " proposed" : ""}` }) as const;
  const admins = new Map<string, Waiting>();
  for (const match of overdue)
    for (const admin of await claims.waiting(occasionOf(match), "")) admins.set(admin.id, admin);
  for (const admin of admins.values()) {
    if (pass.signal.aborted) return;
    const matches = [];
    for (const match of overdue) if (await claims.take(occasionOf(match), admin.id)) matches.push(match);
    if (matches.length > 0)
      await deliver(
        pass,
        club,
        admin,
        overdueOf({ ...club, language: admin.language }, kind, matches),
        matches.map(occasionOf),
      );
  }
}

async function deliver(
  { services: { news }, warn }: Pass,
  { siteName }: Club,
  receiver: Waiting,
  message: Message,
  claimed: readonly Occasion[],
): Promise<void> {
  const { id, channel, userId } = receiver;
  const delivery = await news.courier(receiver, message, siteName);
  const problem = delivery.type === "sent" ? null : delivery.reason;
  if (problem !== null) warn({ channel, userId, reason: problem }, "a message was not delivered");
  if (delivery.type === "later") for (const occasion of claimed) await news.claims.giveBack(occasion, id);
  // A chat that is gone stays on the desk, where the organiser reads why.
  if (delivery.type === "gone" && channel === "push") await news.receivers.remove(id);
  else if (problem !== receiver.problem) await news.receivers.noteProblem(id, problem);
}
