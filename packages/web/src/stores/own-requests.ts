// The book keeps nothing of a request that was declined or has expired. So its author's browser remembers their requests,
// and asks what became of one that has left the inbox.
import { signal } from "@preact/signals";
import type { RouteAnswer } from "@quorumbook/client";

type Inbox = RouteAnswer<"GET /api/admin/inbox">;
type Request = Inbox["approvals"][number];
/** It has `closed` if it left the inbox so long ago that the book cannot say whether it was approved. */
type End = "declined" | "expired" | "closed" | "replaced";
export type EndedRequest = Request & { readonly end: End };

interface Kept {
  readonly request: Request;
  readonly seenAt: number;
  readonly end?: End | "dismissed";
}

interface Ports {
  readonly storage: { load(): readonly Kept[]; save(kept: readonly Kept[]): void };
  readonly now: () => number;
  /** Undefined if the book did not say. */
  readonly fateOf: (id: number) => Promise<Inbox["fate"]>;
}

/** The book remembers an approval for 15 minutes. */
const APPROVAL_KNOWN_MS = 14 * 60_000;
const KEPT_MS = 3 * 86_400_000;
/** Twice what an author may have waiting. */
const KEPT_MAX = 128;

export class OwnRequests {
  readonly #ports: Ports;
  readonly #ended = signal<readonly EndedRequest[]>([]);

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** Those that ended without taking effect, as far as is known, until the user dismisses them. */
  get ended(): readonly EndedRequest[] {
    return this.#ended.value;
  }

  /**
   * @param listed the user's requests in the inbox
   * @returns those that have turned out to be declined
   */
  async follow(listed: readonly Request[]): Promise<Request[]> {
    const { storage, fateOf } = this.#ports;
    const now = this.#ports.now();
    const isListed = ({ request }: Kept): boolean => listed.some(({ id }) => id === request.id);
    // An answer that was sent before the retraction must not bring its request back.
    const others = storage.load().filter((kept) => kept.end === "dismissed" || !isListed(kept));
    const waiting = listed.filter(({ id }) => !others.some(({ request }) => request.id === id));
    this.#save([...others, ...waiting.map((request) => ({ request, seenAt: now }))]);
    const left = others.filter(({ end }) => end === undefined);
    const fates = await Promise.all(left.map(({ request }) => fateOf(request.id)));
    const declined: Request[] = [];
    const settled = storage.load().flatMap((kept): Kept[] => {
      const fate = fates[left.findIndex(({ request }) => request.id === kept.request.id)];
      if (fate === undefined || kept.end !== undefined) return [kept];
      if (fate === "done") return [];
      // A colleague's equal request takes the entry over.
      if (fate !== "gone") return [{ ...kept, end: "replaced" }];
      const end = endOf(kept, now);
      if (end === "declined") declined.push(kept.request);
      return [{ ...kept, end }];
    });
    if (left.length > 0) this.#save(settled);
    return declined;
  }

  /** The user has retracted it, or has taken note of its end. */
  dismiss(id: number): void {
    const all = this.#ports.storage.load();
    this.#save(all.map((kept) => (kept.request.id === id ? { ...kept, end: "dismissed" } : kept)));
  }

  #save(all: readonly Kept[]): void {
    const kept = all.filter(({ seenAt }) => seenAt > this.#ports.now() - KEPT_MS).slice(-KEPT_MAX);
    this.#ports.storage.save(kept);
    this.#ended.value = kept.flatMap(({ request, end }) =>
      end && end !== "dismissed" ? { ...request, end } : [],
    );
  }
}

function endOf({ request, seenAt }: Kept, now: number): End {
  // A request that is refused or outdated gets another id when an admin resubmits it.
  if (now - seenAt > APPROVAL_KNOWN_MS || request.state === "refused") return "closed";
  return Date.parse(request.expiresAt) <= now || request.state === "outdated" ? "expired" : "declined";
}
