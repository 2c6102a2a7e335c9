import type { ComponentType, FunctionComponent, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { currentPage, recover, reloadWhenUp } from "../../api/reload.ts";
import { strings } from "../../strings/first-load.ts";
import { Loading } from "./loading.tsx";

/**
 * A part that is loaded when it is first shown, to keep the first load small.
 *
 * @param load imports the part
 * @param isQuiet nothing is shown while it loads
 */
export function lazyPage<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  isQuiet = false,
  placeholder?: () => JSX.Element,
): FunctionComponent<Props> & { preload(): void } {
  let Loaded: ComponentType<Props> | undefined;
  // The shared styles are requested first, so that the part's own override them.
  const loadStyled = async () => (await Promise.all([import("../../styles/later.css"), load()]))[1];
  // A failure shows when the part is needed.
  LazyPage.preload = (): void => void loadStyled().then((part) => (Loaded = part), console.debug);
  return LazyPage;

  function LazyPage(props: Props) {
    const [state, setState] = useState<"loading" | "here" | "failed">(Loaded ? "here" : "loading");
    useEffect(() => {
      // `Loaded` would not do: a preload that has ended since the render draws nothing by itself.
      if (state === "here") return;
      const fetchPage = async (): Promise<void> => {
        try {
          Loaded = await loadStyled();
          setState("here");
        } catch (cause) {
          console.warn("a page could not be loaded", cause);
          setState("failed");
          await reloadIf((page) => !page.includes(ownScript()));
        }
      };
      void fetchPage();
    }, []);
    useEffect(() => {
      if (state !== "failed" || isQuiet) return undefined;
      const leaving = new AbortController();
      void recover(leaving.signal);
      return () => leaving.abort();
    }, [state]);
    if (Loaded) return <Loaded {...props} />;
    if (state !== "failed") return isQuiet ? null : (placeholder?.() ?? <Loading />);
    return (
      <section class="empty">
        <p class="trouble" role="alert">
          {strings.notLoaded}
        </p>
        <button type="button" class="button" onClick={() => void reloadIf(() => true)}>
          {strings.tryAgain}
        </button>
      </section>
    );
  }
}

/**
 * After an upgrade the old parts are gone, and a browser remembers a failed import. Only a new load mends either. The
 * slip and its orders survive it. Without a connection the page stays, because a reload would take it away.
 *
 * @param isWanted gets the text of the page that the server has now
 */
async function reloadIf(isWanted: (page: string) => boolean): Promise<void> {
  const page = await currentPage();
  if (page !== undefined && isWanted(page)) await reloadWhenUp();
}

/** The name of the page's script changes with each build. */
function ownScript(): string {
  return document.querySelector("script[type=module]")?.getAttribute("src") ?? "";
}
