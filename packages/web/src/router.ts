// Paths to pages, on the browser's history. A link is an ordinary <a href>; clicks on it are taken over here.
import { type ReadonlySignal, computed, signal } from "@preact/signals";

export type Route =
  | { readonly page: "games" }
  | { readonly page: "game"; readonly gameId: number }
  /** The draw of a game; without one, of whatever values the reader has. */
  | { readonly page: "draw"; readonly gameId: number | null }
  | { readonly page: "bets" }
  | { readonly page: "account" }
  /** Everything below /admin: views/console.tsx picks the screen. */
  | { readonly page: "admin" }
  | { readonly page: "cluster" }
  | { readonly page: "login" }
  | { readonly page: "not-found" };

export function parsePath(path: string): Route {
  const [first = "", second, third, ...rest] = path.split("/").slice(1);
  const depth = [second, third, ...rest].filter((part) => part !== undefined && part !== "").length;
  if (first === "" && depth === 0) return { page: "games" };
  if (first === "games" && depth === 1) return withId("game", second);
  if (first === "games" && third === "draw" && depth === 2) {
    const route = withId("game", second);
    return route.page === "game" ? { page: "draw", gameId: route.gameId } : route;
  }
  if (first === "draw" && depth === 0) return { page: "draw", gameId: null };
  if (first === "admin") return { page: "admin" };
  if (depth > 0) return { page: "not-found" };
  switch (first) {
    case "bets":
    case "account":
    case "cluster":
    case "login":
      return { page: first };
    default:
      return { page: "not-found" };
  }
}

function withId(page: "game", text: string | undefined): Route {
  return /^[1-9]\d{0,9}$/.test(text ?? "") ? { page, gameId: Number(text) } : { page: "not-found" };
}

/** Names the box that pages are shown in. */
export const CONTENT_ID = "content";

export class Router {
  readonly #path = signal(location.pathname);
  readonly path: ReadonlySignal<string> = this.#path;
  readonly route: ReadonlySignal<Route> = computed(() => parsePath(this.#path.value));

  constructor() {
    addEventListener("popstate", () => this.#show());
    document.addEventListener("click", (event) => this.#follow(event));
  }

  go(path: string, options: { replace?: boolean } = {}): void {
    if (options.replace) history.replaceState(null, "", path);
    else history.pushState(null, "", path);
    this.#show();
    scrollTo(0, 0);
  }

  /** The focus goes to a new page, as it does where the browser loads one: else screen readers do not tell of it. */
  #show(): void {
    if (this.#path.peek() === location.pathname) return;
    this.#path.value = location.pathname;
    document.getElementById(CONTENT_ID)?.focus({ preventScroll: true });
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
