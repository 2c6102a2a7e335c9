// The preview of `carry-over`.
import type { AccountsDifference, Revocation } from "@quorumbook/auth-server";
import type { Limits } from "@quorumbook/betting-core";
import { table } from "../../lib/table.ts";
import type { BooksDifference, Restriction } from "./compare-books.ts";

type Money = (units: number) => string;

const LISTED_MAX = 20;

export function lackingLines(
  books: BooksDifference,
  accounts: AccountsDifference | undefined,
  money: Money,
): string[] {
  return [
    ...listOf(
      "Bets",
      books.bets.map((bet) => [
        timeOf(bet.at),
        `id:${bet.userId}`,
        `${bet.kind} ${bet.id}`,
        money(bet.stake),
        bet.status,
        bet.what,
      ]),
    ),
    ...listOf(
      "Payments",
      books.payments.map((one) => [
        timeOf(one.decidedAt ?? one.requestedAt),
        `id:${one.userId}`,
        one.kind,
        money(one.amount),
        one.state,
        one.reference ?? "",
      ]),
    ),
    ...listOf(
      "Deposits and withdrawals",
      books.transfers.map(({ at, userId, cause, amount }) => [
        timeOf(at),
        `id:${userId}`,
        cause,
        money(amount),
      ]),
    ),
    ...listOf(
      "Other changes of the book",
      books.actions.map(({ at, action, userId, fixtureId, gameId, reason = "" }) => [
        timeOf(at),
        userId ? `id:${userId}` : fixtureId ? `fixture ${fixtureId}` : gameId ? `game ${gameId}` : "",
        action,
        reason,
      ]),
    ),
    ...listOf(
      "Changes of accounts",
      (accounts?.lacking ?? []).map(({ at, username, action, detail }) => [
        timeOf(at),
        username,
        action,
        detail,
      ]),
    ),
  ];
}

export function restrictionWords(one: Restriction, money: Money): string {
  const who = `id:${one.userId}`;
  if (one.kind === "break") return `${who}: set an exclusion until ${timeOf(one.until)}`;
  if (one.kind === "link") return `${who}: link with id:${one.otherId}, as one person`;
  const { stakeMax, shareBp, verified } = one.terms;
  const terms = [
    stakeMax !== undefined && `stakes up to ${money(stakeMax)}`,
    shareBp !== undefined && `${shareBp / 100}% of a cap`,
    verified === false && "not verified",
  ];
  return `${who}: set the terms: ${terms.filter(Boolean).join(", ")}`;
}

export function revocationWords(one: Revocation): string {
  return `${one.username}: ${deedOf(one)}`;
}

export function limitsWords({ deposit, stake, loss }: Limits, money: Money): string {
  return Object.entries({ deposit, stake, loss })
    .flatMap(([kind, windows]) =>
      Object.entries(windows).map(([window, units]) => `${kind} ${money(units)} a ${window}`),
    )
    .join(", ");
}

export function timeOf(at: number): string {
  return new Date(at).toISOString();
}

function deedOf(one: Revocation): string {
  switch (one.kind) {
    case "erase":
      return "erase the account, which cannot be undone";
    case "disable":
      return "disable the account";
    case "lowerRole":
      return `change the role from ${one.from} to ${one.to}, and revoke the sessions and API keys`;
    case "endPassword":
      return `revoke the old password, and the sessions and API keys. For a new one, run: quorumbook reset-link ${one.username}`;
    case "dropEmail":
      return "remove the old mail address";
    case "unlinkIdentity":
      return "remove the sign-in through the OpenID provider";
    case "endKey":
      return `revoke the API key ${one.id}, "${one.name}"`;
    case "removePasskey":
      return `remove the passkey "${one.name}"`;
    case "endInvitation":
      return `revoke the invitation ${one.name}`;
    case "endRecoveryCodes":
      return `revoke ${one.hashes.length} of the recovery codes`;
    default:
      return one satisfies never;
  }
}

function listOf(heading: string, rows: readonly string[][]): string[] {
  if (rows.length === 0) return [];
  const lines = table(rows.slice(0, LISTED_MAX)).split("\n");
  if (rows.length > LISTED_MAX) lines.push("… --json lists all");
  return [`${heading}: ${rows.length}`, ...lines.map((line) => `  ${line}`)];
}
