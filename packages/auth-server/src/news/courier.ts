// Takes one message to one receiver, by the receiver's channel.
import type { Outbox } from "../mail/outbox.ts";
import { chatOf, chatPost } from "./chat.ts";
import type { Waiting } from "./claims.ts";
import type { Delivery, Message } from "./message.ts";
import { post } from "./post.ts";
import { type PushKeys, pushPost, type Subscription } from "./push.ts";
import { WORDS } from "./words.ts";

export type Courier = (receiver: Waiting, message: Message, siteName: string) => Promise<Delivery>;

interface Ways {
  readonly outbox: Outbox | undefined;
  readonly pushKeys: PushKeys;
  readonly pageOrigin: string | undefined;
  /** Those that the settings add to the known services. */
  readonly origins: readonly string[];
}

export function courierOf({ outbox, pushKeys, pageOrigin, origins }: Ways): Courier {
  return async ({ channel, secret, email, userId, language }, message, siteName) => {
    if (channel === "push")
      return await post(
        await pushPost(JSON.parse(secret) as Subscription, message, pushKeys, pageOrigin),
        origins,
      );
    if (channel === "chat") {
      const url = new URL(secret);
      const chat = chatOf(url);
      if (chat === undefined) return { type: "failed", reason: "its address is no webhook" };
      return await post(chatPost(chat, url, message, pageOrigin), origins);
    }
    if (outbox === undefined || email === null)
      return { type: "failed", reason: "no mail can go to this user" };
    // The page sends the token on. So a scanner that only fetches the link ends nothing.
    const stopUrl = `${pageOrigin}/settings#stop=${userId}.${secret}`;
    const text = [
      message.lines.join("\n"),
      `${pageOrigin}${message.path}`,
      `${WORDS[language].stop}\n${stopUrl}\n`,
    ];
    const subject = `${message.title}: ${message.lines[0]}`;
    return await outbox.sendOnce({ to: email, siteName, subject, text: text.join("\n\n"), stopUrl });
  };
}
