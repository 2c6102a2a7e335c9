// The webhooks of three chats. Members and feeds choose the names in a message, so nothing in it may format, link or mention.
import type { Message } from "./message.ts";
import type { Post } from "./post.ts";

export const CHATS = ["discord", "slack", "telegram"] as const;
export type Chat = (typeof CHATS)[number];

const PATHS: Record<Chat, RegExp> = {
  discord: /^\/api\/(?:v\d+\/)?webhooks\/\d+\/[\w-]+\/?$/,
  slack: /^\/services\/\w+\/\w+\/\w+\/?$/,
  telegram: /^\/bot\d+(?::|%3A)[\w-]+\/sendMessage$/i,
};
/** Discord takes 2 000 characters. The rest is for the link. */
const TEXT_LENGTH_MAX = 1_700;

/** Tells the chat by the form of its webhook. `mayPostTo` judges the host. */
export function chatOf(url: URL): Chat | undefined {
  const chat = CHATS.find((one) => PATHS[one].test(url.pathname));
  return chat === "telegram" && !url.searchParams.get("chat_id") ? undefined : chat;
}

export function chatPost(service: Chat, url: URL, message: Message, pageOrigin: string | undefined): Post {
  const text = inert([message.title, ...message.lines].join("\n"));
  const link = pageOrigin === undefined ? "" : `\n${pageOrigin}${message.path}`;
  const finish = (escaped: string) => escaped.slice(0, TEXT_LENGTH_MAX).toWellFormed() + link;
  const bodies: Record<Chat, object> = {
    // Flag 4 shows no preview of the link.
    discord: {
      content: finish(text.replaceAll(/[\\*_~`|<>[\]#]/g, "\\$&")),
      allowed_mentions: { parse: [] },
      flags: 4,
    },
    slack: {
      text: finish(text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;")),
      mrkdwn: false,
      unfurl_links: false,
    },
    telegram: {
      chat_id: url.searchParams.get("chat_id"),
      text: finish(text),
      link_preview_options: { is_disabled: true },
    },
  };
  const headers = { "content-type": "application/json" };
  const post = { service, url, headers, body: JSON.stringify(bodies[service]) };
  // A group that becomes a supergroup gets a new id, which Telegram names in its refusal.
  const follow = (refusal: string): Post | undefined => {
    const id = /"migrate_to_chat_id":\s*(-?\d+)/.exec(refusal)?.[1];
    if (id === undefined) return undefined;
    const moved = new URL(url);
    moved.searchParams.set("chat_id", id);
    return { ...post, url: moved, body: JSON.stringify({ ...bodies.telegram, chat_id: id }) };
  };
  return service === "telegram" ? { ...post, follow } : post;
}

/** Chats find `@ann`, `/ban` and `bets.example` in plain text too. A blank without width parts them. */
function inert(text: string): string {
  return text.replaceAll(/[@:]|[./](?=\p{L}{2})/gu, (sign, at: number) =>
    sign === ":" && text[at + 1] !== "/" ? sign : `${sign}\u200B`,
  );
}
