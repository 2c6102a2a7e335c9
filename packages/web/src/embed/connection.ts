// The one connection to the book that all tags of a page share.
import { signal } from "@preact/signals";
import {
  Commands,
  EventStream,
  HttpClient,
  type HttpPorts,
  newKey,
  type PersonalMessage,
  type PublicMessage,
  type ShownMessage,
  type Socket,
  type SuppliedToken,
} from "@quorumbook/client";

/** Longer than the gateway's timeout of 7 s, so that its answer arrives. */
const REQUEST_MS = 10_000;

/** The scripts are in the book's folder `embed`. */
export const BOOK_URL = import.meta.url.replace(/\/embed\/[^/]*$/, "");

export const wait = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => void setTimeout(resolve, milliseconds));

export function after(milliseconds: number, work: () => void): () => void {
  const timer = setTimeout(work, milliseconds);
  return () => clearTimeout(timer);
}

/** Betting sets the user. */
export const user: { token?: SuppliedToken | undefined } = {};

export const guestPorts: HttpPorts = {
  fetch(path, init) {
    const timeout = new AbortController();
    after(REQUEST_MS, () => timeout.abort());
    return fetch(BOOK_URL + path, { signal: timeout.signal, ...init, credentials: "omit" });
  },
  token: async () => null,
  renew: async () => false,
  wait,
  random: Math.random,
};

const http = new HttpClient(guestPorts);
/** Questions are read without a token, so that the gateway can share its answers among viewers. */
export const guest = new Commands(http, newKey);
export const { history } = http;
export const isStale = signal(false);
/** Grows whenever messages may have been missed. */
export const connections = signal(0);
export const listeners = new Set<(message: PublicMessage | ShownMessage | PersonalMessage) => void>();

const tell = (message: PublicMessage | ShownMessage | PersonalMessage): void => {
  for (const listener of listeners) listener(message);
};

export const stream = new EventStream(
  {
    history,
    openSocket: () => new WebSocket(`${BOOK_URL.replace(/^http/, "ws")}/ws`) as Socket,
    token: async () => (await user.token?.token()) ?? null,
    renew: async (refused) => (await user.token?.renew(refused)) === true,
    now: Date.now,
    random: Math.random,
    after,
  },
  {
    onPublic: tell,
    onShown: tell,
    onPersonal: tell,
    onState: () => undefined,
    onAuthenticated: () => void (connections.value += 1),
    onServerTime: () => undefined,
    onIndex: (index) => http.sawIndex(index),
    onStateChanged({ type }) {
      if (type === "live" || type === "stale") isStale.value = type === "stale";
      if (type === "live") connections.value += 1;
    },
  },
  [],
);

stream.show({ games: [] });
stream.start();
addEventListener("online", () => stream.nudge());
