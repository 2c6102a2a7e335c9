// The book has no protection for a request that was filed at version 8, nor for a non-runner that release 2.0.0 has filed.
// So every node works it out from the request itself. Such a request expires within a day.
import { type Protecting, type Protection, protectionsOf, SINCE } from "@quorumbook/betting-core/internal";
import { invalidField } from "../contract/invalid-field.ts";
import { logTime } from "../http/route-steps.ts";
import type { Approved } from "../security/second-person.ts";
import type { BookServices } from "../services/book-services.ts";

type ProtectionOf = (request: Approved) => Promise<Protection | undefined>;

export class UnstoredProtections {
  readonly #services: () => BookServices;
  readonly #protectionOf: ProtectionOf;
  /** By the log index of the asking. */
  #worked = new Map<number, Protection | undefined>();

  constructor(services: () => BookServices, protectionOf: ProtectionOf) {
    this.#protectionOf = protectionOf;
    this.#services = services;
  }

  /** Works out what is missing. It stays synchronous if nothing is. */
  refresh(): Promise<void> | undefined {
    const unstored = this.#unstored();
    return unstored.every(({ askedIndex }) => this.#worked.has(askedIndex)) ? undefined : this.#workOut();
  }

  all(): Protecting[] {
    if (!this.#worked.values().some(Boolean)) return [];
    return this.#unstored().flatMap(({ id, askedIndex }) => {
      const protection = this.#worked.get(askedIndex);
      return protection === undefined ? [] : { by: { requestId: id }, protection };
    });
  }

  #unstored() {
    const services = this.#services();
    const { book } = services.machine;
    if (book.version >= SINCE.stops || !protectionsOf(book).hasUnprotected()) return [];
    return book.inbox.approvals(logTime(services)).filter(({ protects }) => !protects);
  }

  async #workOut(): Promise<void> {
    for (const { askedIndex, request } of this.#unstored())
      if (!this.#worked.has(askedIndex))
        this.#worked.set(askedIndex, await this.#protectionOf(JSON.parse(request) as Approved));
    const waiting = new Set(this.#unstored().map(({ askedIndex }) => askedIndex));
    this.#worked = new Map([...this.#worked].filter(([askedIndex]) => waiting.has(askedIndex)));
  }
}

/** At version 10, nothing would hold the money of these requests. @throws ProblemError `invalid_request` */
export async function refuseRaiseOverUnstored({ protections }: BookServices): Promise<void> {
  await protections.refresh();
  const ids = protections.unenforced().flatMap(({ by }) => ("requestId" in by ? by.requestId : []));
  if (ids.length > 0)
    throw invalidField(
      "/version",
      `must wait, because an earlier release has filed requests that still protect markets or money: ${ids.join(", ")}. Approve or decline them in the inbox, or let them expire`,
    );
}
