// The waiting requests that a request repeats, or with which it competes for one reference.
import { digestOf, fingerprintOf, type Approved, type Request } from "../../security/second-person.ts";
import { logTime } from "../../http/route-steps.ts";
import type { BookServices } from "../../services/book-services.ts";
import type { Scene } from "./guarded.ts";
import type { GuardedRequest } from "./read-request.ts";

/** The requests that can still take effect, and contain this text. The others are not parsed. */
export function waitingWith(services: BookServices, text: string): (Approved & { readonly id: number })[] {
  const quoted = JSON.stringify(text).slice(1, -1);
  return services.machine.book.inbox
    .approvals(logTime(services))
    .filter(({ state, request }) => (state === "open" || state === "approved") && request.includes(quoted))
    .map(({ id, request }) => ({ ...(JSON.parse(request) as Approved), id }));
}

/** The request whose entry in the inbox this one would take. */
export function equalTo(services: BookServices, request: Request): Approved | undefined {
  const fingerprint = fingerprintOf(request);
  return waitingWith(services, request.path).find((each) => fingerprintOf(each) === fingerprint);
}

/** @param isDraft the request is not made yet, so an equal one in the inbox is another request, and its reason may change */
export function rivalWarnings(
  request: Request,
  { declared, parts }: GuardedRequest,
  { services, call }: Scene,
  isDraft: boolean,
): string[] {
  const gist = (each: Request): string => digestOf(each, "previewHash", "reason", "publicReason");
  const author = ({ by }: Approved): string => (by === call.actor ? "Your request" : "A colleague's request");
  const repeated = (isDraft ? waitingWith(services, request.path) : [])
    .filter((each) => gist(each) === gist(request))
    .map((each) => {
      const hasReason = Object.hasOwn(parts.body ?? {}, "reason");
      const outcome = hasReason
        ? "With the same reason, this one takes its place. With another reason, both wait."
        : "This one takes its place.";
      return `${author(each)} for the same is awaiting approval already. ${outcome}`;
    });
  const reference = declared.reference?.(parts);
  const competing = (reference === undefined ? [] : waitingWith(services, reference))
    .filter(
      (each) => (each.body as { reference?: string }).reference === reference && gist(each) !== gist(request),
    )
    .map(
      (each) => `${author(each)} ${each.id} has the same reference, and a reference moves money only once.`,
    );
  return [...new Set([...repeated, ...competing])];
}
