// The parts that news needs.
import type { Bulletin } from "@quorumbook/server-kit";
import type { Outbox } from "../mail/outbox.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import type { Clock } from "../units.ts";
import type { BookReader } from "./book-reader.ts";
import { type Claims, sqlClaims } from "./claims.ts";
import { type Courier, courierOf } from "./courier.ts";
import { type Hold, sqlHold } from "./hold.ts";
import { pushKeysOf } from "./push.ts";
import { type Receivers, sqlReceivers } from "./receivers.ts";

export interface News {
  readonly receivers: Receivers;
  readonly claims: Claims;
  readonly hold: Hold;
  readonly courier: Courier;
  readonly pushKey: string;
  /** Those that the settings add to the known services. */
  readonly origins: readonly string[];
  /** It is undefined on a server that sends no news. @throws CallError */
  readonly readBulletin:
    | ((about?: { readonly round: string; readonly userIds: readonly string[] }) => Promise<Bulletin>)
    | undefined;
}

interface Parts {
  readonly database: SqlDatabase;
  readonly clock: Clock;
  readonly secret: Buffer;
  readonly outbox: Outbox | undefined;
  readonly pageOrigin: string | undefined;
  readonly origins: readonly string[];
  readonly readBook: BookReader | undefined;
}

export function createNews({ database, clock, secret, outbox, pageOrigin, origins, readBook }: Parts): News {
  const pushKeys = pushKeysOf(secret);
  return {
    receivers: sqlReceivers(database),
    claims: sqlClaims(database, clock),
    hold: sqlHold(database),
    courier: courierOf({ outbox, pushKeys, pageOrigin, origins }),
    pushKey: pushKeys.publicKey,
    origins,
    readBulletin:
      readBook &&
      ((about) => {
        // A node that lags would miss a bet or a break.
        const query = new URLSearchParams({
          consistency: "linearizable",
          ...(about && { round: about.round, ids: about.userIds.join() }),
        });
        return readBook<Bulletin>(`/api/admin/bulletin?${query.toString()}`, "support");
      }),
  };
}
