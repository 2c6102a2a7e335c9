// Paths to pages, on the browser's history. A link is an ordinary <a href>; clicks on it are taken over here.
import { type ReadonlySignal, batch, computed, signal } from "@preact/signals";

export type Route =
  | { readonly page: "games" }
  /** The first screen of a club that plays for points. */
  | { readonly page: "round" }
  | { readonly page: "match"; readonly fixtureId: number }
  | { readonly page: "game"; readonly gameId: number }
  /** The draw of a game; without one, of whatever values the reader has. */
  | { readonly page: "draw"; readonly gameId: number | null }
  | { readonly page: "bets" }
  | { readonly page: "settings" }
  | { readonly page: "rules" }
  | { readonly page: "own"; readonly slug: string }
  | { readonly page: "account" }
  | { readonly page: "table" }
  | { readonly page: "honours" }
  | { readonly page: "member"; readonly userId: string }
  /** Everything below /admin: views/console.tsx picks the screen. */
  | { readonly page: "admin" }
  | { readonly page: "cluster" }
  | { readonly page: "login" }
  /** Where links from mails, the OpenID provider and a terminal lead: views/doors.tsx picks the screen. */
  | { readonly page: "doors" }
  | { readonly page: "not-found" };

const PLAIN_PAGES = ["bets", "settings", "rules", "account", "table", "honours", "cluster", "login"] as const;

export function parsePath(address: string, isRoundFirst = false, isPointsOnly = false): Route {
  const path = address.replace(/\/+$/, "");
  if (path === "" && isRoundFirst) return { page: "round" };
  if (/^(\/(matches|live|results|search|slip|sports\/[a-z-]+))?$/.test(path))
    return { page: isPointsOnly ? "round" : "games" };
  const [, slug] = /^\/pages\/([a-z0-9-]{1,64})$/.exec(path) ?? [];
  if (slug !== undefined) return { page: "own", slug };
  if (path === "/join") return { page: "login" };
  if (/^\/(reset|login\/(forgot|confirm|elsewhere|terminal|notice))$/.test(path)) return { page: "doors" };
  if (path === "/draw") return { page: "draw", gameId: null };
  if (/^\/admin(\/|$)/.test(path)) return { page: "admin" };
  const [, userId] = /^\/members\/([\w-]{1,128})$/.exec(path) ?? [];
  if (userId !== undefined) return { page: "member", userId };
  const [, kind, id, draw] = /^\/(games|matches)\/([1-9]\d{0,9})(\/draw)?$/.exec(path) ?? [];
  if (kind === "games") return { page: draw ? "draw" : "game", gameId: Number(id) };
  if (kind === "matches" && !draw) return { page: "match", fixtureId: Number(id) };
  return { page: PLAIN_PAGES.find((page) => path === `/${page}`) ?? "not-found" };
}

/** Pages with prices have the slip. */
export function hasSlip({ page }: Route): boolean {
  return page === "games" || page === "match" || page === "game";
}

/** The state of the history entry that an open sheet adds, so that "Back" closes it. */
const SHEET = "sheet";

/** Names the box that pages are shown in. */
export const CONTENT_ID = "content";

export class Router {
  readonly #path = signal(location.pathname);
  readonly path: ReadonlySignal<string> = this.#path;
  readonly route: ReadonlySignal<Route>;
  readonly #query = signal(location.search);
  readonly query: ReadonlySignal<string> = this.#query;
  readonly #isSheetOpen = signal(history.state === SHEET);
  readonly isSheetOpen: ReadonlySignal<boolean> = this.#isSheetOpen;
  /** The address of the page before this one. */
  previousPath = "/";
  /** The address of the list that the reader has left last. */
  lastList = "/";

  constructor(isRoundFirst: ReadonlySignal<boolean>, isPointsOnly: ReadonlySignal<boolean>) {
    this.route = computed(() => parsePath(this.#path.value, isRoundFirst.value, isPointsOnly.value));
    addEventListener("popstate", () => {
      // Closing the sheet must not scroll the list back to where it was when the sheet opened.
      const top = scrollY;
      if (this.#address() === location.pathname + location.search && location.hash === "")
        requestAnimationFrame(() => scrollTo(0, top));
      this.#show();
    });
    document.addEventListener("click", (event) => this.#follow(event));
  }

  go(path: string, options: { replace?: boolean } = {}): void {
    if (options.replace || this.#isSheetOpen.peek()) history.replaceState(null, "", path);
    else history.pushState(null, "", path);
    this.#show();
    scrollTo(0, 0);
  }

  openSheet(): void {
    if (this.#isSheetOpen.peek()) return;
    history.pushState(SHEET, "");
    this.#show();
  }

  closeSheet(): void {
    if (!this.#isSheetOpen.peek()) return;
    this.#isSheetOpen.value = false;
    history.back();
  }

  /** Moves the focus to the new page, so that screen readers announce it. */
  #show(): void {
    this.#isSheetOpen.value = history.state === SHEET;
    const [path, address, { page }] = [this.#path.peek(), this.#address(), this.route.peek()];
    batch(() => {
      this.#query.value = location.search;
      this.#path.value = location.pathname;
    });
    // A filter leads from one list to another, and keeps the focus.
    if (path === location.pathname || (page === "games" && this.route.peek().page === page)) return;
    // A sign-in returns to the page before the ways in.
    if (!["login", "doors"].includes(page)) this.previousPath = address;
    if (["games", "round"].includes(page)) this.lastList = address;
    document.getElementById(CONTENT_ID)?.focus({ preventScroll: true });
  }

  #address(): string {
    return this.#path.peek() + this.#query.peek();
  }

  /** Plain clicks on links of this origin stay in the page; everything else is the browser's. */
  #follow(event: MouseEvent): void {
    if (event.defaultPrevented || event.button !== 0) return;
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    if (!link || link.target !== "" || link.hasAttribute("download") || link.origin !== location.origin)
      return;
    if (link.hash !== "" || link.pathname.startsWith("/api/")) return;
    event.preventDefault();
    this.go(link.pathname + link.search);
  }
}
