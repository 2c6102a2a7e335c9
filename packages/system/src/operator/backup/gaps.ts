// What a backup lacks. A gap is something that the backup claims to have, and stops a restore. A lag is something that
// it admits to lack, as after any disaster, and only warns.
import { exitCodes } from "../../lib/exit-codes.ts";
import { NeedsOption } from "./needs-option.ts";

export interface Shortfall {
  readonly part: "book" | "accounts" | "archive" | "keys";
  readonly text: string;
  /** The part is there, but encrypted to another key. */
  readonly hasOtherKey?: true;
}

export interface Gap extends Shortfall {
  /** The cause alone, if `text` goes on to say how far the part is complete. */
  readonly why?: string | undefined;
  /** Completes "To …, add --accept-gaps". */
  readonly toGoOn: string;
  /** The part cannot be read as far as it is stored. Otherwise only the other parts show that its end is missing. */
  readonly isHole: boolean;
}

export interface Shortfalls {
  readonly gaps: readonly Gap[];
  readonly lags: readonly Shortfall[];
}

const WITHOUT_ACCOUNTS = "continue without accounts";

export function noAccounts(why: string): Gap {
  return {
    part: "accounts",
    text: `${why}, so nobody could sign in`,
    toGoOn: WITHOUT_ACCOUNTS,
    isHole: false,
  };
}

const UNDONE = [
  "Older accounts undo decisions: revoked API keys and passkeys work again, and so do old passwords, roles and payout destinations. Disabled and erased users are back, and new customers cannot sign in.",
  'Repeat those decisions from the lines "audit: …" of the old auth server\'s log. Without that log, revoke every key in quorumbook keys list, and ask your staff what they have changed. See docs/operate/disaster-recovery.md#reconcile-what-was-lost',
];

/** @throws CommandError that lists all the gaps, if there are any */
export function refuseGaps(gaps: readonly Gap[]): void {
  const [first] = gaps;
  if (first === undefined) return;
  const lines =
    gaps.length === 1
      ? [`${first.text}. To ${first.toGoOn}, add --accept-gaps`]
      : [
          `the backup has ${gaps.length} gaps. To continue without all of this, add --accept-gaps`,
          ...gaps.map(({ text }) => `  - ${text}`),
        ];
  throw new NeedsOption([...lines, ...adviceOn(gaps)].join("\n"), exitCodes.damaged);
}

/** Tells whoever goes on without these what that means. */
export function shortfallLines({ gaps, lags }: Shortfalls): string[] {
  const all = [...gaps, ...lags];
  return [...all.map(({ text }) => `missing: ${text}`), ...adviceOn(all)];
}

export function textsOf({ gaps, lags }: Shortfalls): string[] {
  return [...gaps, ...lags].map(({ text }) => text);
}

export function withoutAccounts({ gaps, lags }: Shortfalls): Shortfalls {
  const isOther = ({ part }: Shortfall): boolean => part !== "accounts";
  return { gaps: gaps.filter(isOther), lags: lags.filter(isOther) };
}

export function keyAdvice(all: readonly Shortfall[]): string[] {
  return all.some(({ hasOtherKey }) => hasOtherKey)
    ? [
        "What is encrypted to another key is not lost. Append that key's file to the one that --key names, and run this again.",
      ]
    : [];
}

function adviceOn(all: readonly Shortfall[]): string[] {
  const areOlder = all.some(
    (one) => one.part === "accounts" && !("toGoOn" in one && one.toGoOn === WITHOUT_ACCOUNTS),
  );
  return [...keyAdvice(all), ...(areOlder ? UNDONE : [])];
}

export function timeOf(at: number): string {
  return new Date(at).toISOString();
}
