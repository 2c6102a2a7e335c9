// What auth-server and the launcher tell each other about the competitions that are chosen on the page. auth-server
// stores the choice, and the launcher talks to the services.

/** A competition at one service. */
export interface CompetitionOffer {
  /** The name of its feed, such as `openfootball:en.1`. */
  readonly id: string;
  readonly name: string;
  readonly region: string;
  readonly isTournament: boolean;
  readonly service: string;
  readonly serviceTitle: string;
  /** How fast its results come, in words. */
  readonly results: string;
  readonly needsKey: boolean;
}

export interface LauncherOffers {
  readonly offers: CompetitionOffer[];
  /** The feeds that the server's settings name. They win over the choice. */
  readonly ofSetting: CompetitionOffer[];
  /** The chosen ones, which may have left the list. */
  readonly chosen: CompetitionOffer[];
  /** The services whose key is in the server's settings. */
  readonly keyed: string[];
}

export const PREVIEW_PROBLEMS = [
  "no_key",
  "wrong_key",
  "not_published",
  "season_over",
  "no_network",
  "busy",
  "unreadable",
] as const;

export interface CompetitionPreview {
  /** Why there are no matches. It is a code, because a service's own words may repeat the key. */
  readonly problem: (typeof PREVIEW_PROBLEMS)[number] | null;
  /** What the service calls it. */
  readonly competition?: string;
  readonly first: { readonly name: string; readonly startsAt: string }[];
  /** The matches to come whose teams are known. */
  readonly coming: number;
  readonly awaited: number;
  readonly teams: number;
  /** The matches whose results the service should have by now. */
  readonly overdue: number;
}

export interface FeedsChoice {
  readonly chosen: readonly string[];
  /** By service. */
  readonly keys: Readonly<Record<string, string>>;
}

export interface StoredChoice extends FeedsChoice {
  /** Those that were chosen before. Their last reports may still announce a next one. */
  readonly stopped: readonly string[];
}

export interface FeedsOrders extends StoredChoice {
  /** Null if nothing is chosen, or the book has not answered. */
  readonly hasRealMoney: boolean | null;
  /** The name of the feeds' account, if they have one. */
  readonly admin: string | null;
  /** The feeds' account is disabled, or is no admin. */
  readonly isBlocked: boolean;
  /** A person has revoked the feeds' newest key. */
  readonly isStopped: boolean;
  /** What has ended the key that the launcher asked about. It is `blocked` if its account was blocked then, or later. */
  readonly keyEnd: "revoked" | "blocked" | null;
}
