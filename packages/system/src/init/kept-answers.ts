// `init --force` changes only what it is told to. The old file gives each question its default.
import type { Answers } from "./questions.ts";

export type Settings = Readonly<Record<string, string | undefined>>;

interface FirstRules {
  readonly payments?: string;
  readonly site?: { readonly coins?: string; readonly stake?: number };
  readonly currency?: { readonly code?: string };
  readonly points?: { readonly pick?: string } | null;
}

/** Rules that cannot be read count as none, because the file may be replaced for that. */
export function rulesIn(settings: Settings): FirstRules {
  try {
    return { ...(JSON.parse(settings["QUORUMBOOK_RULES"] ?? "{}") as FirstRules) };
  } catch {
    return {};
  }
}

export function answersIn(old: Settings): Partial<Answers> {
  const { payments, currency, points, site } = rulesIn(old);
  const ofPayments = payments === "cashier" ? "operator" : payments === "none" ? "club" : undefined;
  const kind = site ? "site" : ofPayments;
  const secondPerson = old["QUORUMBOOK_SECOND_PERSON"] || undefined;
  // In a file that describes a book, a missing line is an answer too.
  const none = kind === undefined ? undefined : "";
  const answers: Readonly<Record<string, string | undefined>> = {
    name: old["QUORUMBOOK_SITE_NAME"] || undefined,
    kind,
    game: kind === "club" ? (points ? (points.pick ?? "result") : "money") : undefined,
    currency: currency?.code,
    origins: old["QUORUMBOOK_API_ORIGINS"] || undefined,
    coins: site?.coins,
    stake: site?.stake?.toString(),
    domain: old["QUORUMBOOK_DOMAIN"] ?? none,
    host: old["QUORUMBOOK_BIND"] ?? none,
    feeds: old["QUORUMBOOK_FEEDS"] ?? none,
    backup: old["QUORUMBOOK_BACKUP_URL"] || (old["QUORUMBOOK_NO_BACKUP"] === "1" ? "none" : undefined),
    admins: secondPerson && (secondPerson === "none" ? "1" : "2"),
  };
  return Object.fromEntries(Object.entries(answers).filter(([, answer]) => answer !== undefined));
}
