// What a node opens a new book with: its settings, and for all that they leave out, the defaults of the book's kind.
import type { RulesChange } from "@quorumbook/betting-core";
import {
  REAL_MONEY_GUARDS,
  siteHouse,
  siteRulesFault,
  type StaffGuards,
  withKindDefaults,
} from "@quorumbook/betting-core/internal";
import { ConfigError, type Environment, readTrial } from "@quorumbook/server-kit";
import { declinesBackup } from "../../backup/backup-settings.ts";
import { newZoneFault, readRules } from "./rules-change.ts";

/** A file from an earlier `init` may name these rules, which no new book gets. */
const REPLACED: readonly string[] = ["holdSaleGains", "reviewGains"];

export interface Opening {
  /** A new book has these rules instead of the default ones. */
  readonly rules: RulesChange;
  /** A book gets these together with its first cashier. */
  readonly cashierGuards?: StaffGuards | undefined;
  /** A site's book has these, unless the settings name a bankroll or a fund. */
  readonly bankroll?: number;
  readonly fund?: number;
  /** Why these settings can open no book. A book that exists does not need them. */
  readonly openingFault?: ConfigError | undefined;
}

/** @param own the guards that the settings name. @throws ConfigError for wrong rules */
export function readOpening(env: Environment, own: StaffGuards): Opening {
  const given = Object.entries(readRules("QUORUMBOOK_RULES", env["QUORUMBOOK_RULES"] ?? ""));
  const named: RulesChange = Object.fromEntries(given.filter(([name]) => !REPLACED.includes(name)));
  const rules = withKindDefaults(named);
  const { site } = rules;
  const siteFault = siteRulesFault(rules);
  if (siteFault !== undefined)
    throw new ConfigError("QUORUMBOOK_RULES", `${siteFault.path} ${siteFault.message}`);
  const lacksBankroll = rules.payments === "cashier" && !site && !env["QUORUMBOOK_BANKROLL"];
  const lacksBackup =
    rules.payments === "cashier" && !env["QUORUMBOOK_BACKUP_URL"] && !declinesBackup(env) && !readTrial(env);
  const zoneFault = newZoneFault(named.timeZone);
  return {
    rules,
    ...(site && !env["QUORUMBOOK_BANKROLL"] && !env["QUORUMBOOK_FUND"] && siteHouse(site)),
    cashierGuards: {
      secondPerson: (env["QUORUMBOOK_SECOND_PERSON"] ? own : REAL_MONEY_GUARDS).secondPerson,
      staffPasskeys: (env["QUORUMBOOK_ADMIN_SECOND_FACTOR"] ? own : REAL_MONEY_GUARDS).staffPasskeys,
    },
    ...(zoneFault !== undefined && {
      openingFault: new ConfigError("QUORUMBOOK_RULES", `timeZone ${zoneFault}`),
    }),
    ...(lacksBackup && {
      openingFault: new ConfigError(
        "QUORUMBOOK_BACKUP_URL",
        "is required to open a book with a cashier, because a lost disk would lose every balance. docs/operate/backup.md sets it up. To do without a backup, set QUORUMBOOK_NO_BACKUP=1. If this book should exist already, restore it instead",
      ),
    }),
    ...(lacksBankroll && {
      openingFault: new ConfigError(
        "QUORUMBOOK_BANKROLL",
        "is required to open a book with a cashier. Set it to the money that the house has set aside for bets, in minor units, such as 5000000 for 50 000.00. If this book should exist already, restore it instead",
      ),
    }),
  };
}
