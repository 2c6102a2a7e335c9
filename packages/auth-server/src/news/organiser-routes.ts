// An admin connects the club's chat, and lets a restored book send again.
import { CallError } from "@quorumbook/server-kit";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { chatOf } from "./chat.ts";
import { ORGANISER_NEWS_ROUTES } from "./contract.ts";
import { mayPostTo } from "./post.ts";
import { CHAT_ID } from "./receivers.ts";
import { WORDS } from "./words.ts";

export function organiserNewsRoutes(app: App, { news, accounts, site }: Services): void {
  const { receivers, hold, readBulletin } = news;

  async function readSending() {
    try {
      if (readBulletin === undefined) return { sending: "off", restoredAs: null } as const;
      const { restoredAs } = await readBulletin();
      return {
        sending: (await hold.sendsFrom(restoredAs)) === undefined ? "held" : "on",
        restoredAs,
      } as const;
    } catch (error) {
      if (error instanceof CallError) return { sending: "unknown", restoredAs: null } as const;
      throw error;
    }
  }

  async function answer() {
    const chat = await receivers.find(CHAT_ID);
    const service = chat && chatOf(new URL(chat.secret));
    return {
      sending: (await readSending()).sending,
      chat: chat && service ? { service, language: chat.language, problem: chat.problem ?? null } : null,
    };
  }

  serve(app, ORGANISER_NEWS_ROUTES, {
    "GET /api/auth/news/club": answer,

    "PUT /api/auth/news/chat": async (request) => {
      const { url: text, language = "en" } = request.body;
      const secret = text === null ? "" : readWebhook(text, news.origins);
      const topics = text === null ? [] : (["reminder", "result"] as const);
      const by = byCaller(request, accounts.clock);
      await receivers.put(
        { id: CHAT_ID, channel: "chat", userId: undefined, secret, language, topics },
        by.at,
        by,
      );
      logAudit(request, { action: "site_changed", userId: by.actor });
      return await answer();
    },

    "POST /api/auth/news/chat/test": async () => {
      const chat = await receivers.find(CHAT_ID);
      if (chat === undefined) throw new ProblemError({ code: "not_found", detail: "The club has no chat." });
      if ((await readSending()).sending !== "on")
        throw new ProblemError({ code: "forbidden", detail: "This book sends no news at present." });
      const { name } = await site.read();
      const message = { title: name, lines: [WORDS[chat.language].connected], path: "/", lifeSeconds: 0 };
      const delivery = await news.courier({ ...chat, email: null }, message, name);
      await receivers.noteProblem(CHAT_ID, delivery.type === "sent" ? null : delivery.reason);
      return await answer();
    },

    "POST /api/auth/news/resume": async (request) => {
      const { sending, restoredAs } = await readSending();
      if (sending === "held") {
        const by = byCaller(request, accounts.clock);
        await hold.lift(restoredAs, by);
        logAudit(request, { action: "site_changed", userId: by.actor });
      }
      return await answer();
    },
  });
}

/** A webhook is a secret, so no refusal repeats it. */
function readWebhook(text: string, origins: readonly string[]): string {
  const url = URL.parse(text.trim());
  const chat = url && chatOf(url);
  if (url && chat && mayPostTo(chat, url, origins)) return url.href;
  throw invalidField(
    "/url",
    "must be https://discord.com/api/webhooks/…, https://hooks.slack.com/services/… or https://api.telegram.org/botTOKEN/sendMessage?chat_id=…",
  );
}
