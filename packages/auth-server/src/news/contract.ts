// The routes of news, for members and for the organiser.
import { LANGUAGES } from "@quorumbook/server-kit";
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, NoBody, OrNull } from "../http/schemas.ts";
import { CHATS } from "./chat.ts";
import { TOPICS } from "./receivers.ts";

const wish = {
  language: Type.Enum(LANGUAGES),
  topics: Type.Array(Type.Enum(TOPICS), {
    uniqueItems: true,
    description: "An empty list unsubscribes. Only admins get `overdue`",
  }),
};
const Subscription = Type.Object(
  {
    endpoint: Type.String({ maxLength: 2048 }),
    keys: Type.Object({
      p256dh: Type.String({ maxLength: 88 }),
      auth: Type.String({ pattern: "^[A-Za-z0-9_-]{22}(?:==)?$", description: "16 bytes in base64url" }),
    }),
  },
  { description: "The result of `PushSubscription.toJSON()`" },
);
const NewsAnswer = Type.Object({
  pushKey: OrNull(
    Type.String({ description: "the `applicationServerKey`; null if this server sends no news" }),
  ),
  canMail: Type.Boolean({ description: "the server sends mail, and the user has confirmed an address" }),
  mail: OrNull(Type.Object(wish)),
  devices: Type.Array(
    Type.Object({ id: Type.String({ description: "the SHA-256 of its endpoint, in hex" }), ...wish }),
  ),
});
const ClubNews = Type.Object({
  sending: Type.Enum(["on", "held", "off", "unknown"], {
    description: "held: after a restore; off: by the server's settings; unknown: the book does not respond",
  }),
  chat: OrNull(
    Type.Object({
      service: Type.Enum(CHATS),
      language: Type.Enum(LANGUAGES),
      problem: OrNull(Type.String({ description: "why the last message failed" })),
    }),
  ),
});
const ChatBody = Type.Object(
  {
    url: OrNull(
      Type.String({ maxLength: 500, description: "the webhook; null removes it. No response repeats it" }),
    ),
    language: Type.Optional(Type.Enum(LANGUAGES, { description: "Default: en" })),
  },
  closed,
);

/** A club may sit behind one address. */
const ownChange = { perMinute: 120, secondPerson: "own" } as const;
const clubChange = { answer: ClubNews, access: "admin", secondPerson: "bounded" } as const;

export const MEMBER_NEWS_ROUTES = {
  "GET /api/auth/news": { summary: "The news that I have asked for", answer: NewsAnswer, access: "user" },
  "PUT /api/auth/news/mail": {
    ...ownChange,
    summary: "Subscribe to news by mail, or unsubscribe",
    body: Type.Object(wish, closed),
    answer: NewsAnswer,
    access: "user",
  },
  "PUT /api/auth/news/push": {
    ...ownChange,
    summary: "Subscribe to news on a device, or unsubscribe",
    body: Type.Object({ subscription: Subscription, ...wish }, closed),
    answer: NewsAnswer,
    access: "user",
  },
  "POST /api/auth/news/stop": {
    ...ownChange,
    summary: "Unsubscribe from news by mail, with the token from a mail's link",
    body: Type.Object({ token: Type.String({ maxLength: 256 }) }, closed),
    answer: null,
    refusals: ["link_invalid"],
    access: "anyone",
  },
} as const satisfies Routes;

export const ORGANISER_NEWS_ROUTES = {
  "GET /api/auth/news/club": {
    summary: "Whether news goes out, and the club's chat",
    answer: ClubNews,
    access: "admin",
  },
  "PUT /api/auth/news/chat": {
    ...clubChange,
    summary: "Set or remove the webhook of the club's chat",
    body: ChatBody,
  },
  "POST /api/auth/news/chat/test": {
    ...clubChange,
    summary: "Send a test message to the club's chat",
    description: "The chat's `problem` says whether it arrived.",
    body: NoBody,
    refusals: ["not_found"],
    perMinute: 10,
  },
  "POST /api/auth/news/resume": {
    ...clubChange,
    summary: "Let a restored book send news again",
    description: "What was due before stays unsent. Only `held` changes.",
    body: NoBody,
  },
} as const satisfies Routes;
