// A user asks for news, and ends it.
import { hash } from "node:crypto";
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { newToken } from "../tickets/tickets.ts";
import type { UserId } from "../units.ts";
import { MEMBER_NEWS_ROUTES } from "./contract.ts";
import { mayPostTo } from "./post.ts";
import { isPublicKey } from "./push.ts";
import { receiverId } from "./receivers.ts";

export function memberNewsRoutes(app: App, { news, recovery, outbox, accounts }: Services): void {
  const { receivers } = news;
  const canMail = async (userId: UserId) =>
    outbox !== undefined && (await recovery.addressOf(userId)) !== null;
  const answer = async (userId: UserId) => {
    const all = (await receivers.of(userId)).map(({ id, channel, language, topics }) => ({
      id,
      channel,
      language,
      topics: [...topics],
    }));
    return {
      pushKey: news.readBulletin === undefined ? null : news.pushKey,
      canMail: await canMail(userId),
      mail: all.find(({ channel }) => channel === "mail") ?? null,
      devices: all.filter(({ channel }) => channel === "push"),
    };
  };

  serve(app, MEMBER_NEWS_ROUTES, {
    "GET /api/auth/news": (request) => answer(callerOf(request).user.id),

    "PUT /api/auth/news/mail": async (request) => {
      const userId = callerOf(request).user.id;
      if (request.body.topics.length > 0 && !(await canMail(userId)))
        throw invalidField("/topics", "must be empty until you have confirmed a mail address");
      const id = mailboxOf(userId);
      // The links in earlier mails keep working.
      const secret = (await receivers.find(id))?.secret ?? newToken();
      await receivers.put({ id, channel: "mail", userId, secret, ...request.body }, accounts.clock());
      return await answer(userId);
    },

    "PUT /api/auth/news/push": async (request) => {
      const userId = callerOf(request).user.id;
      const {
        subscription: { endpoint, keys },
        ...wanted
      } = request.body;
      const url = URL.parse(endpoint);
      if (url === null || (wanted.topics.length > 0 && !mayPostTo("push", url, news.origins)))
        throw invalidField(
          "/subscription/endpoint",
          "must be at the push service of Google, Mozilla, Apple or Microsoft",
        );
      const [p256dh = "", auth = ""] = [keys.p256dh, keys.auth].map((key) => key.replace(/=+$/, ""));
      if (!isPublicKey(p256dh))
        throw invalidField("/subscription/keys/p256dh", "must be a point on the curve P-256");
      const secret = JSON.stringify({ endpoint, keys: { p256dh, auth } });
      await receivers.put(
        { id: receiverId(endpoint), channel: "push", userId, secret, ...wanted },
        accounts.clock(),
      );
      return await answer(userId);
    },

    "POST /api/auth/news/stop": async (request) => {
      const [userId = "", secret = ""] = request.body.token.split(".");
      const found = await receivers.find(mailboxOf(userId));
      // The time that a comparison of hashes takes reveals nothing of the secret.
      if (found !== undefined && hash("sha256", found.secret) !== hash("sha256", secret))
        throw new ProblemError({
          code: "link_invalid",
          detail: "Use the link in the latest mail, or the page's settings.",
        });
      if (found !== undefined) await receivers.remove(found.id);
    },
  });
}

function mailboxOf(userId: string): string {
  return receiverId(`mail to ${userId}`);
}
