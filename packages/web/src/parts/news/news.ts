// The requests about news, and this device's subscription for push.
import type { Answer } from "@quorumbook/client";
import { http } from "../../page/client.ts";
import { allowNotifications, canNotify } from "../../api/notifications.ts";

export type Topic = "reminder" | "result" | "overdue";

export interface Wish {
  readonly language: string;
  readonly topics: readonly Topic[];
}

export interface OwnNews {
  readonly pushKey: string | null;
  readonly canMail: boolean;
  readonly mail: Wish | null;
  readonly devices: readonly (Wish & { readonly id: string })[];
}

export interface ClubNews {
  readonly sending: "on" | "held" | "off" | "unknown";
  readonly chat: {
    readonly service: "discord" | "slack" | "telegram";
    readonly language: string;
    readonly problem: string | null;
  } | null;
}

const PATH = "/api/auth/news";

export const canPush = canNotify && "PushManager" in globalThis;

export const news = {
  own: (): Promise<Answer<OwnNews>> => http.get(PATH),
  byMail: (wish: Wish): Promise<Answer<OwnNews>> => http.request("PUT", `${PATH}/mail`, { body: wish }),
  byPush: (subscription: PushSubscription, wish: Wish): Promise<Answer<OwnNews>> =>
    http.request("PUT", `${PATH}/push`, { body: { subscription, ...wish } }),
  stop: (token: string): Promise<Answer<undefined>> => http.post(`${PATH}/stop`, { body: { token } }),
  club: (): Promise<Answer<ClubNews>> => http.get(`${PATH}/club`),
  setChat: (url: string | null, language?: string): Promise<Answer<ClubNews>> =>
    http.request("PUT", `${PATH}/chat`, { body: { url, language } }),
  testChat: (): Promise<Answer<ClubNews>> => http.post(`${PATH}/chat/test`),
  resume: (): Promise<Answer<ClubNews>> => http.post(`${PATH}/resume`),
};

/** Returns null unless the device has a subscription for this key. It asks the user nothing. */
export async function subscriptionFor(key: string): Promise<PushSubscription | null> {
  const worker = canPush ? await navigator.serviceWorker.getRegistration() : undefined;
  const found = (await worker?.pushManager.getSubscription()) ?? null;
  const its = new Uint8Array(found?.options.applicationServerKey ?? new ArrayBuffer(0));
  return String.fromCodePoint(...its) === atob(key.replaceAll("-", "+").replaceAll("_", "/")) ? found : null;
}

/** Call it in a press, because Safari asks for permission only then. Returns null if user or browser refuses. */
export async function subscribe(key: string): Promise<PushSubscription | null> {
  if (!(await allowNotifications())) return null;
  try {
    const known = await subscriptionFor(key);
    if (known) return known;
    const { pushManager } = await navigator.serviceWorker.ready;
    // A subscription for an earlier key of the server is in the way.
    await (await pushManager.getSubscription())?.unsubscribe();
    return await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
  } catch (cause) {
    console.warn("the device could not subscribe", cause);
    return null;
  }
}

/** The id by which the server lists a device. */
export async function deviceIdOf({ endpoint }: PushSubscription): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(endpoint));
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
