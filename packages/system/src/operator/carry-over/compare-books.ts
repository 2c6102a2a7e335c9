// What the book of an ended site has, and its successor lacks.
import type {
  AuditView,
  Book,
  CustomerTerms,
  Limits,
  Page,
  PageQuery,
  PaymentView,
  TransactionView,
  UserId,
} from "@quorumbook/betting-core";

/** The two books have the same entries up to here. */
export interface Parting {
  /** The living book noted its restore in this entry. */
  readonly index: number;
  readonly at: number;
}

/** Each takes a right away. An admin cannot set a customer's limits, so those are only listed. */
export type Restriction = { readonly userId: UserId } & (
  | { readonly kind: "break"; readonly until: number; readonly by: string }
  | { readonly kind: "terms"; readonly terms: CustomerTerms }
  | { readonly kind: "link"; readonly otherId: UserId }
);

export interface LackingBet {
  readonly kind: "bet" | "multiple";
  readonly id: number;
  readonly at: number;
  readonly userId: UserId;
  readonly stake: number;
  readonly status: string;
  readonly what: string;
}

export interface BooksDifference {
  /** All lists have the oldest first. */
  readonly bets: readonly LackingBet[];
  /** Each has taken a step at the ended site. */
  readonly payments: readonly PaymentView[];
  /** Without a cashier, deposits and withdrawals take effect at once, and are no payments. */
  readonly transfers: readonly (TransactionView & { readonly userId: UserId })[];
  readonly actions: readonly AuditView[];
  readonly restrictions: readonly Restriction[];
  readonly lowerLimits: readonly { readonly userId: UserId; readonly limits: Limits }[];
}

/** What staff have done in the living book since the parting. */
export interface OwnAction {
  readonly at: number;
  readonly action: string;
  readonly userId?: string | undefined;
}

const PAGE = 200;
const LIMIT_KINDS = ["deposit", "stake", "loss"] as const;
const WINDOWS = ["day", "week", "month"] as const;

/** Returns undefined unless the living book continues the ended one, or one before it. */
export function partingOf(ended: Book, living: Book): Parting | undefined {
  const shared = new Set(ended.restores().map(({ bookId }) => bookId));
  const restore = living.restores().find(({ bookId }) => !shared.has(bookId));
  // The same cluster id gives two books the same name, but not the same first customer.
  const [first] = ended.userIds();
  const opened = first && living.account(first)?.openedAt;
  if (restore === undefined || ended.name?.bookId === living.name?.bookId) return undefined;
  const isShared = first === undefined || (ended.account(first)?.openedAt ?? 0) > restore.lacksFrom;
  return isShared || opened === ended.account(first)?.openedAt
    ? { index: restore.index, at: restore.lacksFrom }
    : undefined;
}

export function compareBooks(
  ended: Book,
  living: Book,
  {
    parting,
    own,
    now,
  }: { readonly parting: Parting; readonly own: readonly OwnAction[]; readonly now: number },
): BooksDifference {
  const isLacking = (index: number, at: number): boolean => index >= parting.index || at > parting.at;
  const singles = newest(
    (query: PageQuery) => ended.bets(query),
    (bet) => isLacking(bet.index, bet.placedAt),
  );
  const multiples = newest(
    (query: PageQuery) => ended.multiples.list(query),
    (one) => isLacking(one.index, one.placedAt),
  );
  const actions = newest(
    (query: PageQuery) => ended.audit(query),
    (row) => isLacking(row.index, row.at),
  );
  // An old payment may have been decided late.
  const payments = newest((query: PageQuery) => ended.payments(query)).filter(({ steps }) =>
    steps.some(({ index, at }) => isLacking(index, at)),
  );
  const transfers = [...ended.userIds()]
    .filter((userId) => ended.account(userId)?.seq !== living.account(userId)?.seq)
    .flatMap((userId) =>
      newest(
        (query: PageQuery) => ended.transactions(userId, query),
        (row) => isLacking(row.index, row.at),
      )
        .filter(
          ({ cause, paymentId }) =>
            paymentId === undefined && (cause === "deposit" || cause === "withdrawal"),
        )
        .map((row) => ({ ...row, userId })),
    )
    .toSorted((one, other) => one.index - other.index);
  /** Whether staff at the living site have decided this after the ended site did. */
  const isOverruled = (userId: UserId, theirs: readonly string[], ours: string): boolean => {
    const at = actions.findLast((row) => row.userId === userId && theirs.includes(row.action))?.at ?? 0;
    return own.some((row) => row.userId === userId && row.action === ours && row.at > at);
  };
  const changed = (action: string): UserId[] => [
    ...new Set(actions.flatMap((row) => (row.action === action ? (row.userId ?? []) : []))),
  ];

  const longest = new Map<UserId, Restriction & { readonly kind: "break" }>();
  for (const { userId, until, by } of ended.persons.breaks(now)) {
    const hasIt = living.persons.of(userId, now).breaks.some((one) => one.until >= until);
    if (hasIt || until <= now || isOverruled(userId, ["setBreak", "setLimits"], "liftBreak")) continue;
    if (until > (longest.get(userId)?.until ?? 0)) longest.set(userId, { kind: "break", userId, until, by });
  }
  const terms = changed("setTerms").flatMap((userId): Restriction[] => {
    const stricter = stricterTerms(ended.terms(userId), living.terms(userId), living.rules().shareBp);
    return stricter === undefined || isOverruled(userId, ["setTerms"], "setTerms")
      ? []
      : [{ kind: "terms", userId, terms: stricter }];
  });
  const links = actions.flatMap(({ action, userId, after }): Restriction[] => {
    const otherId = after?.["otherId"] as UserId | undefined;
    if (action !== "linkAccounts" || userId === undefined || otherId === undefined) return [];
    const isLinked = (book: Book): boolean => book.persons.of(userId, now).accounts.includes(otherId);
    const isParted = [userId, otherId].some((id) =>
      own.some((row) => row.userId === id && row.action === "partAccounts"),
    );
    return isLinked(ended) && !isLinked(living) && !isParted ? [{ kind: "link", userId, otherId }] : [];
  });
  return {
    bets: [
      ...singles.map(({ id, placedAt: at, userId, stake, status, question, label }) => ({
        kind: "bet" as const,
        id,
        at,
        userId,
        stake,
        status,
        what: `${question}: ${label}`,
      })),
      ...multiples.map(({ id, placedAt: at, userId, cost, status, legs }) => ({
        kind: "multiple" as const,
        id,
        at,
        userId,
        stake: cost,
        status,
        what: `${legs.length} legs`,
      })),
    ].toSorted((one, other) => one.at - other.at),
    payments,
    transfers,
    actions,
    restrictions: [...longest.values(), ...terms, ...links],
    lowerLimits: changed("setLimits").flatMap((userId) => {
      const { deposit, stake, loss } = ended.limits(userId);
      const here = living.limits(userId);
      const limits = { deposit, stake, loss };
      const isLower = LIMIT_KINDS.some((kind) =>
        WINDOWS.some((window) => (limits[kind][window] ?? Infinity) < (here[kind][window] ?? Infinity)),
      );
      return isLower ? [{ userId, limits }] : [];
    }),
  };
}

/** Whether the customer has money or a debt in the living book of which the ended site did not know. */
export function hasOtherMoney(ended: Book, living: Book, userId: UserId): boolean {
  const [there, here] = [ended.account(userId), living.account(userId)];
  return (["balance", "openStake"] as const).some(
    (sum) => here !== undefined && here[sum] !== 0 && here[sum] !== there?.[sum],
  );
}

/** Returns the living terms with each stricter one of the ended site, or undefined if it has none. */
function stricterTerms(
  there: CustomerTerms,
  here: CustomerTerms,
  shareOfRules = Infinity,
): CustomerTerms | undefined {
  const stricter = {
    ...(there.stakeMax !== undefined &&
      there.stakeMax < (here.stakeMax ?? Infinity) && { stakeMax: there.stakeMax }),
    ...(there.shareBp !== undefined &&
      there.shareBp < (here.shareBp ?? shareOfRules) && { shareBp: there.shareBp }),
    ...(there.verified !== true && here.verified === true && { verified: false }),
  };
  return Object.keys(stricter).length === 0 ? undefined : { ...here, ...stricter };
}

/** Reads a list that has the newest first, up to its first unwanted item. @returns the oldest first */
function newest<Item>(
  read: (query: PageQuery) => Page<Item>,
  isWanted: (item: Item) => boolean = () => true,
): Item[] {
  const found: Item[] = [];
  for (let page = read({ limit: PAGE }); ; page = read({ limit: PAGE, cursor: page.nextCursor })) {
    const wanted = page.items.filter(isWanted);
    found.push(...wanted);
    if (page.nextCursor === null || wanted.length < page.items.length) return found.toReversed();
  }
}
