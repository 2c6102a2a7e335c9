// The book, and the installation that it runs in: its settings, its records and its auth server.
import type { StaffGuards } from "@quorumbook/betting-core/internal";
import type { Jobs } from "@quorumbook/server-kit";
import type { DaybookKeeper } from "../features/business/daybook-keeper.ts";
import type { NodeGuards } from "../features/guards/node-guards.ts";
import type { Notary } from "../features/receipts/notary.ts";
import type { PostToAuth } from "../security/auth-link.ts";
import type { EmergencyStop } from "../features/emergency-stop/emergency-stop.ts";
import type { BookServices } from "./book-services.ts";

export interface SiteServices extends BookServices {
  readonly emergencyStop: EmergencyStop;
  /** Whether the book was started with `--room`. */
  readonly isRoom?: boolean | undefined;
  readonly payUrl?: string | undefined;
  /** The folder of the built web page. */
  readonly webRoot: string | undefined;
  readonly guards: NodeGuards;
  /** A book gets these together with its first cashier. */
  readonly cashierGuards?: StaffGuards | undefined;
  readonly notary: Notary;
  readonly daybook: DaybookKeeper;
  readonly jobs: Jobs;
  readonly postToAuth: PostToAuth;
  /** Tells auth-server of the book now, instead of with the next regular report. */
  readonly reportToAccounts: () => Promise<unknown>;
}
