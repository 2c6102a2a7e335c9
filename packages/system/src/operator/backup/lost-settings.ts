// A backup has no settings. Without the old ones, a private club would come back open to everybody.
import { headOfAccounts } from "@quorumbook/auth-server";
import { recordIn } from "@quorumbook/server-kit";
import { ENV_FILE } from "../../config/env-file.ts";
import { isSetUp } from "../../config/plain-start.ts";
import { DEFAULT_NODES, type Settings } from "../../config/settings.ts";
import { askYesOrNo, canAsk } from "../../lib/ask.ts";
import { CommandError } from "../../lib/command-error.ts";
import type { Output } from "../lib/output.ts";
import { unlessDamage } from "./backup-key.ts";
import { partsOf } from "./backup-parts.ts";
import { isContinuous } from "./open-source.ts";
import type { Restorable } from "./restorable.ts";

const REGISTRATION = "QUORUMBOOK_REGISTRATION";

interface Request {
  readonly source: string;
  readonly options: { readonly trial?: true; readonly replace?: true; readonly withoutSettings?: true };
  readonly env: NodeJS.ProcessEnv;
  readonly output: Output;
}

/** @throws CommandError unless the settings are here, or the operator does without them */
export async function confirmOtherSettings(
  { source, options, env, output }: Request,
  { nodes }: Settings,
): Promise<void> {
  if (options.trial || env["QUORUMBOOK_BACKUP_URL"]) return;
  if (!isContinuous(source) && (isSetUp(env) || partsOf(source)?.isPlain === true)) return;
  output.progress(
    [
      "Warning: the old book's settings seem to be missing here, and a backup does not have them. With the present ones:",
      ...(env[REGISTRATION] ? [] : ["  - Anybody can sign up."]),
      "  - The book has no continuous backup.",
      ...(options.replace
        ? []
        : ["  - The old book is not fenced. If it still runs, both take bets, and can pay the same money."]),
      ...(nodes === undefined ? [`  - The book runs ${DEFAULT_NODES} nodes.`] : []),
      ...(isSetUp(env) ? [] : ["  - Its name, domain, mail server and feeds are not restored."]),
      `To get the same book back, put its ${ENV_FILE} into this folder before you restore.`,
    ].join("\n"),
  );
  if (options.withoutSettings) return;
  if (!canAsk()) throw new CommandError("nothing was restored. To go ahead, add --without-settings");
  if (!(await askYesOrNo("Restore without those settings?"))) throw new CommandError("nothing was restored");
}

/** @throws CommandError if not everybody could join the old book, and no setting says who may join this one */
export async function refuseOpenDoor({ accounts, book }: Restorable, env: NodeJS.ProcessEnv): Promise<void> {
  const { registration } = (accounts && (await headOfAccounts(accounts()).catch(unlessDamage))) ?? {};
  const given = env[REGISTRATION];
  // Backups of 1.1.0 and earlier show only that `settings set` had given it some value.
  const wasSet = recordIn(book.clusterRecords(), "values")?.settings.includes(REGISTRATION) === true;
  if (given || registration === "open" || (registration === undefined && !wasSet)) return;
  throw new CommandError(
    `nothing was restored, because anybody could sign up at the restored book. The old one had ${REGISTRATION}${registration ? `=${registration}` : " set"}.\n` +
      `  Add the line ${REGISTRATION}=${registration ?? "invited"} to ${ENV_FILE}, and run this again. To let anybody in, write open instead`,
  );
}
