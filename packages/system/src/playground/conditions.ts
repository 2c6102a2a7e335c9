// What the playground needs of a request and of the book, besides a plain start and an admin.
import type { IncomingHttpHeaders } from "node:http";
import type { Rules } from "@quorumbook/client";

const LOOPBACK = /^(?:(?:::ffff:)?127(?:\.\d{1,3}){3}|::1)$/;
const OWN_NAME = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])(?::\d+)?$/i;

/**
 * The entry point names its peer in `X-Forwarded-For`, or `unknown` if a proxy has forwarded the request. A tunnel adds
 * no header, but its visitors ask for another host.
 */
export function isFromThisMachine(headers: IncomingHttpHeaders): boolean {
  return LOOPBACK.test(String(headers["x-forwarded-for"])) && OWN_NAME.test(headers.host ?? "");
}

/** Whether the book has only ever had play money: customers credit themselves, or in a room nobody pays at all. */
export function hasPlayMoney(
  { payments = "self", hadCashier }: Pick<Rules, "payments" | "hadCashier">,
  isRoom = false,
): boolean {
  return payments === (isRoom ? "none" : "self") && hadCashier !== true;
}
