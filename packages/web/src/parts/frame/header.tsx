import { account, isStranger, session } from "../../page/client.ts";
import { isListReady } from "../../page/demonstration.ts";
import { formatMoney } from "../../text/money.ts";
import { router } from "../../page/routing.ts";
import { draft } from "../../page/site.ts";
import { strings } from "../../strings/first-load.ts";
import { SEARCH_FIELD_ID } from "../controls/use-shortcuts.ts";
import { FilterRow } from "../day/filters.tsx";
import { search, searchFor } from "../../page/listing.ts";
import { hasOnlyGames } from "../games/only-games.ts";
import { Icon } from "../graphics/icon.tsx";
import { Brand } from "./brand.tsx";
import { ConnectionNotice } from "./connection-notice.tsx";
import { lazyPage } from "../controls/lazy-page.tsx";
import { Navigation } from "./navigation.tsx";
import { isWide } from "../../page/screen-width.ts";
import { JoinButton } from "./welcome.tsx";
import { isPointsOnly } from "../../page/has-rounds.ts";

const PreviewBar = lazyPage(async () => (await import("../site/preview-bar.tsx")).PreviewBar, true);
const OwnStanding = lazyPage(async () => (await import("../round/own-standing.tsx")).OwnStanding, true);

export function BareHeader() {
  return (
    <header class="top">
      <div class="top-row">
        <Brand />
      </div>
    </header>
  );
}

export function Header() {
  const who = session.state.value.type;
  const path = router.path.value;
  if (isStranger.value) return <BareHeader />;
  return (
    <header class="top">
      {draft.value && <PreviewBar />}
      <div class="top-row">
        <Brand />
        <Navigation />
        <div class="top-middle">
          <ConnectionNotice />
          {!path.startsWith("/admin") && !isPointsOnly.value && (
            <div class="search">
              <Icon name="search" />
              <SearchField />
            </div>
          )}
        </div>
        <div class="top-user">
          {who === "user" && <AccountLink />}
          {who === "guest" && path !== "/login" && path !== "/join" && (
            <>
              <a class="button sign-in" href="/login">
                {strings.nav.signIn}
              </a>
              <JoinButton kind="button join" />
            </>
          )}
        </div>
      </div>
      {router.route.value.page === "games" && !isWide.value && !hasOnlyGames.value && (
        <FilterRow isReady={isListReady.value} />
      )}
    </header>
  );
}

function SearchField() {
  return (
    <input
      id={SEARCH_FIELD_ID}
      type="search"
      autocomplete="off"
      value={search.value}
      aria-label={strings.day.search}
      placeholder={strings.day.search}
      aria-keyshortcuts="/"
      onInput={({ currentTarget: field }) => {
        searchFor(field.value);
        field.focus();
      }}
      onKeyDown={(event) => {
        if (event.key !== "Enter" || event.isComposing) return;
        event.preventDefault();
        document.querySelector<HTMLElement>(".match-line :is(button:enabled, a.no-prices)")?.focus();
      }}
    />
  );
}

function AccountLink() {
  const money = account.money.value;
  return (
    <a class="button balance" href="/account">
      <Icon name="user" />
      <span class="visually-hidden">{strings.account.title}</span>
      <span class="wide-only cut" translate={false}>
        {session.user.value?.username}
      </span>
      {isPointsOnly.value ? (
        <OwnStanding />
      ) : (
        <output data-testid="balance">{money ? formatMoney(money.balance) : "…"}</output>
      )}
    </a>
  );
}
