// A restore to a time regains what protected customers at the backup's end: breaks, lower limits, links and stricter terms,
// and a site's blocks. As in `dropped.ts`, the later commands are only read. So this follows their effect on the few fields
// that it needs.
import {
  type Book,
  type Command,
  type CommandOf,
  type CustomerTerms,
  type Dropped,
  type Limits,
  loosensTerms,
  SYSTEM,
  type UnixMillis,
  unixMillis,
  type UserId,
} from "@quorumbook/betting-core";
import { LONG_BREAK_MS, lowestLimits, siteUserOf, termsAfter } from "@quorumbook/betting-core/internal";
import { decimalText } from "@quorumbook/server-kit";

const DAY_MS = 86_400_000;
const WHOLE_SHARE_BP = 10_000;
const REASON = "It stood before the book was restored to an earlier time";

/** A protection that the restored book lacks, and the command that gives it back. */
export interface Regained extends Dropped {
  /** Staff or an API key have set it, and not the customer or the auth server. */
  readonly isByStaff: boolean;
  readonly command: Command;
  /** It is a break that ends only with the customer's confirmation. */
  readonly waitsForReturn?: boolean;
}

type Timed<Value> = Value & { readonly at: number };
type Break = Timed<{ userId: UserId; by: "own" | "staff" | "register"; until: UnixMillis }>;
type Link = Timed<Pick<CommandOf<"linkAccounts">, "userId" | "otherId" | "by">>;
type Choice = Timed<{ current: Limits; pending?: Timed<{ limits: Limits }> | undefined }>;

export class ProtectedLater {
  readonly #book: Book;
  /** By account and source. */
  readonly #breaks = new Map<string, Break & { readonly since: number }>();
  readonly #limits = new Map<UserId, Choice>();
  readonly #terms = new Map<UserId, Timed<{ terms: CustomerTerms }>>();
  readonly #blocks = new Map<UserId, Timed<{ isErased: boolean }>>();
  #links: Link[] = [];
  #end = 0;

  /** @param book the restored one */
  constructor(book: Book) {
    this.#book = book;
  }

  take(command: Command, at: number): void {
    this.#end = at;
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- few commands protect a customer
    switch (command.type) {
      case "setLimits":
        return this.#setLimits(command, at);
      case "confirmChoice":
        return command.what === "limits" ? this.#confirmLimits(command.actor, at) : undefined;
      case "setBreak":
        return this.#lengthen({ userId: command.userId, by: command.by, until: command.until, at });
      case "liftBreak":
        return this.#lift(command);
      case "linkAccounts":
        return void this.#links.push({
          userId: command.userId,
          otherId: command.otherId,
          by: command.by,
          at,
        });
      case "partAccounts":
        return this.#part(command.userIds);
      case "setTerms":
        return this.#setTerms(command, at);
      case "setSiteUser":
        return this.#setSiteUser(command, at);
      default:
        return undefined;
    }
  }

  /** A customer's own break comes first, because the book takes one with the end of another for a copy of that. */
  get regained(): Regained[] {
    const breaks = [...this.#breaks.values()].flatMap((each) => this.#ofBreak(each));
    return [
      ...breaks.filter(({ isByStaff }) => !isByStaff),
      ...[...this.#limits].flatMap(([userId, choice]) => this.#ofLimits(userId, choice)),
      ...breaks.filter(({ isByStaff }) => isByStaff),
      ...this.#links.flatMap((link) => this.#ofLink(link)),
      ...[...this.#terms].flatMap(([userId, { terms, at }]) => this.#ofTerms(userId, terms, at)),
      ...[...this.#blocks].flatMap(([userId, { isErased, at }]) => this.#ofBlock(userId, isErased, at)),
    ];
  }

  #setLimits({ actor, limits }: CommandOf<"setLimits">, at: number): void {
    const { excludedUntil: until, ...asked } = limits;
    // Clients send back what they have read, which may be a break of staff or of another account.
    if (until !== undefined && !this.#endsOfBreaks(actor).includes(until))
      this.#lengthen({ userId: actor, by: "own", until, at });
    const before = this.#choiceAt(actor, at);
    const current = lowestLimits(before.current, asked);
    const isRepeat = before.pending !== undefined && isSame(before.pending.limits, asked);
    const pending = isRepeat ? before.pending : { limits: asked, at: at + DAY_MS };
    this.#limits.set(actor, { current, pending: isSame(current, asked) ? undefined : pending, at });
  }

  #confirmLimits(userId: UserId, at: number): void {
    const { pending } = this.#limits.get(userId) ?? {};
    if (pending !== undefined && pending.at <= at) this.#limits.set(userId, { current: pending.limits, at });
  }

  #choiceAt(userId: UserId, at: number): Choice {
    const choice = this.#limits.get(userId);
    if (choice === undefined) return { current: this.#book.limits(userId, unixMillis(at)), at };
    const { pending } = choice;
    const isDue = pending !== undefined && pending.at <= at && this.#book.rules().confirmLoosening !== true;
    return isDue ? { current: pending.limits, at: choice.at } : choice;
  }

  #lengthen(next: Break): void {
    const key = `${next.userId} ${next.by}`;
    const { breaks } = this.#book.persons.of(next.userId, unixMillis(next.at));
    const kept = breaks.find(({ userId, by }) => userId === next.userId && by === next.by);
    const later = this.#breaks.get(key);
    if (next.until <= Math.max(next.at, later?.until ?? 0)) return;
    const running = later !== undefined && later.until > next.at ? later : kept;
    this.#breaks.set(key, { ...next, since: running?.since ?? next.at });
  }

  #lift({ userId, by, until, keepUntil }: CommandOf<"liftBreak">): void {
    const key = `${userId} ${by}`;
    const running = this.#breaks.get(key);
    if (running?.until !== until) return;
    if (keepUntil === undefined) this.#breaks.delete(key);
    else this.#breaks.set(key, { ...running, until: keepUntil });
  }

  /** The accounts on each side stay one person, also if they were linked only through the other side. */
  #part(leaving: readonly UserId[]): void {
    const crosses = ({ userId, otherId }: Link) => leaving.includes(userId) !== leaving.includes(otherId);
    const cut = this.#links.filter(crosses);
    const ends = new Set(cut.flatMap(({ userId, otherId }) => [userId, otherId]));
    const sides = Map.groupBy(ends, (userId) => leaving.includes(userId));
    const bridges = [...sides.values()].flatMap(([first, ...others]) =>
      others.map((otherId) => ({ ...cut[0]!, userId: first!, otherId })),
    );
    this.#links = [...this.#links.filter((link) => !crosses(link)), ...bridges];
  }

  #setTerms(command: CommandOf<"setTerms">, at: number): void {
    const { userId, onlyStricter } = command;
    const before = this.#terms.get(userId)?.terms ?? this.#book.terms(userId);
    const { shareBp, risk } = this.#book.rules();
    if (onlyStricter === true && loosensTerms(before, command, shareBp, risk !== undefined)) return;
    this.#terms.set(userId, { terms: termsAfter(before, command), at });
  }

  #setSiteUser({ userId, action }: CommandOf<"setSiteUser">, at: number): void {
    if (action === "unblock") this.#blocks.delete(userId);
    else if (action === "erase" || (action === "block" && !this.#blocks.has(userId)))
      this.#blocks.set(userId, { isErased: action === "erase", at });
  }

  #endsOfBreaks(userId: UserId): number[] {
    const accounts = new Set([userId]);
    for (const each of accounts) {
      for (const other of this.#book.persons.of(each, this.#book.at).accounts) accounts.add(other);
      for (const link of this.#links)
        if (link.userId === each || link.otherId === each) accounts.add(link.userId).add(link.otherId);
    }
    return [...accounts].flatMap((each) => [
      ...this.#book.persons.of(each, this.#book.at).breaks.map(({ until }) => until),
      ...["own", "staff", "register"].flatMap((by) => this.#breaks.get(`${each} ${by}`)?.until ?? []),
    ]);
  }

  #ofBreak({ userId, by, since, until, at }: Break & { readonly since: number }): Regained[] {
    const kept = this.#book.persons.of(userId, this.#book.at).breaks;
    if (
      until <= this.#end ||
      kept.some((each) => each.userId === userId && each.by === by && each.until >= until)
    )
      return [];
    const waitsForReturn = this.#book.rules().confirmLoosening === true && until - since >= LONG_BREAK_MS;
    const detail = `until ${new Date(until).toISOString()}`;
    if (by !== "own") {
      const command = { type: "setBreak", actor: SYSTEM, userId, by, until, reason: REASON } as const;
      return [
        { ...regained("exclusion", userId, at, `${detail}, set by ${by}`, command, true), waitsForReturn },
      ];
    }
    const limits = { deposit: {}, stake: {}, loss: {}, excludedUntil: until };
    const command = { type: "setLimits", actor: userId, limits } as const;
    return [{ ...regained("exclusion", userId, at, detail, command, false), waitsForReturn }];
  }

  /** It also ends looser limits that wait in the restored book, because the customer has chosen again since. */
  #ofLimits(userId: UserId, { at }: Choice): Regained[] {
    const kept = this.#book.limits(userId, this.#book.at);
    const { current } = this.#choiceAt(userId, this.#end);
    const limits = lowestLimits(kept, current);
    if (isSame(limits, kept) && (kept.pending === undefined || isSame(kept.pending, current))) return [];
    const amounts = (["deposit", "stake", "loss"] as const).flatMap((kind) =>
      Object.entries<number>({ ...limits[kind] }).map(
        ([window, units]) => `${kind} ${this.#money(units)} a ${window}`,
      ),
    );
    const command = { type: "setLimits", actor: userId, limits } as const;
    return [regained("limits", userId, at, amounts.join(", "), command, false)];
  }

  #ofLink({ userId, otherId, by, at }: Link): Regained[] {
    if (this.#book.persons.of(userId, this.#book.at).accounts.includes(otherId)) return [];
    const command = { type: "linkAccounts", actor: SYSTEM, userId, otherId, by, reason: REASON } as const;
    const isByStaff = by === "staff" || by === "reference";
    return [regained("limits", userId, at, `belongs to the person of id:${otherId}`, command, isByStaff)];
  }

  #ofTerms(userId: UserId, terms: CustomerTerms, at: number): Regained[] {
    const kept = this.#book.terms(userId);
    const { stakeMax, shareBp, verified } = terms;
    const hasLowerCap = stakeMax !== undefined && stakeMax < (kept.stakeMax ?? Infinity);
    const usualBp = this.#book.rules().risk === undefined ? this.#book.rules().shareBp : undefined;
    const hasLowerShare = shareBp !== undefined && shareBp < (kept.shareBp ?? usualBp ?? WHOLE_SHARE_BP);
    const isWithdrawn = verified === false && kept.verified !== false;
    const details = [
      ...(isWithdrawn ? ["not verified"] : []),
      ...(hasLowerCap ? [`stakes up to ${this.#money(stakeMax)}`] : []),
      ...(hasLowerShare ? [`a share of ${shareBp / 100} %`] : []),
    ];
    if (details.length === 0) return [];
    const command = {
      type: "setTerms",
      actor: SYSTEM,
      userId,
      ...kept,
      ...(hasLowerCap && { stakeMax }),
      ...(hasLowerShare && { shareBp }),
      ...(isWithdrawn && { verified }),
      reason: REASON,
    } as const;
    return [regained("limits", userId, at, details.join(", "), command, true)];
  }

  /** The book refuses to erase a user who still had coins at the earlier time, so the block is a command of its own. */
  #ofBlock(userId: UserId, isErased: boolean, at: number): Regained[] {
    const { blocked = false, name = null } = siteUserOf(this.#book, userId) ?? {};
    const again = (action: "block" | "erase", detail: string): Regained =>
      regained("exclusion", userId, at, detail, { type: "setSiteUser", actor: SYSTEM, userId, action }, true);
    return [
      ...(blocked ? [] : [again("block", "blocked by the site")]),
      ...(isErased && name !== null ? [again("erase", "erased by the site, if the account is empty")] : []),
    ];
  }

  #money(units: number): string {
    return decimalText(units, this.#book.rules().currency.exponent);
  }
}

function regained(
  kind: Dropped["kind"],
  userId: UserId,
  at: number,
  detail: string,
  command: Command,
  isByStaff: boolean,
): Regained {
  return { kind, at: unixMillis(at), subject: `id:${userId}`, detail, isByStaff, command };
}

/** `lowestLimits` also puts the amounts into one order, and leaves all else out. */
function isSame(one: Limits, other: Limits): boolean {
  return JSON.stringify(lowestLimits(one, one)) === JSON.stringify(lowestLimits(other, other));
}
