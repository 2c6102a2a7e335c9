// Authorities limit the certificates for one name, so a cluster shares one. Each machine copies the newest from the others,
// and they take turns at ordering. The turns follow the clock, so that neither a leader nor a majority is needed.
//
// A machine copies the certificate into Caddy's folder, and blocks Caddy from ordering outside its own turn, so this
// depends on Caddy's folder layout. A slow authority, or a join during an order, can cause a second order.
import type { Duplex } from "node:stream";
import type { Job } from "@quorumbook/server-kit";
import type { CertificateStore } from "../../caddy/certificate-store.ts";
import type { Machine } from "./machine.ts";
import { readMessage } from "./messages.ts";

const LOOK_EVERY_MS = 10_000;
/** Caddy repeats a failed order after whole minutes. With this length, the repeats of two machines do not meet. */
const TURN_MS = 50_000;
/** An order may begin only so early in a turn, and has the rest of it to finish. */
const OPEN_MS = 20_000;
const ANSWER_MS_MAX = 2_000;
const ANSWER_LENGTH_MAX = 256 << 10;

type Members = Pick<Machine, "nodeId" | "peers">;

interface Sharing {
  readonly store: CertificateStore;
  readonly members: () => Members;
  readonly dial: (address: string) => Promise<Duplex | undefined>;
}

export function certificateJob({ store, members, dial }: Sharing): Job {
  return {
    name: "certificate",
    purpose: "share the page's certificate",
    subject: "certificate",
    everyMs: LOOK_EVERY_MS,
    async run() {
      const offers = await Promise.all(
        Object.values(members().peers).map(async (address) => await offersOf(await dial(address))),
      );
      const hasNews = offers.flat().filter((offered) => store.adopt(offered, Date.now())).length > 0;
      // A Caddy that waits for its lock finds the copy only once it has got that.
      if (hasNews || mayOrder(members(), Date.now())) store.allowOrders();
      else store.holdOrders();
    },
  };
}

export function mayOrder({ nodeId, peers }: Members, now: number): boolean {
  const ids = [nodeId, ...Object.keys(peers)].toSorted();
  if (ids.length === 1) return true;
  return ids[Math.floor(now / TURN_MS) % ids.length] === nodeId && now % TURN_MS < OPEN_MS;
}

/** A member that is down offers nothing. */
async function offersOf(member: Duplex | undefined): Promise<readonly unknown[]> {
  if (member === undefined) return [];
  const timer = setTimeout(() => member.destroy(), ANSWER_MS_MAX);
  member.write("{}\n");
  const answer = await readMessage(member, ANSWER_LENGTH_MAX);
  clearTimeout(timer);
  member.destroy();
  return Array.isArray(answer) ? answer : [];
}
