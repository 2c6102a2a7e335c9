import { account, session } from "../../client.ts";
import { formatMoney } from "../../format/money.ts";
import { router } from "../../routing.ts";
import { strings } from "../../strings.ts";
import { SEARCH_FIELD_ID } from "../controls/use-shortcuts.ts";
import { search, searchFor } from "../day/listing.ts";
import { Brand } from "./brand.tsx";
import { ConnectionNotice } from "./connection-notice.tsx";
import { Navigation } from "./navigation.tsx";

export function Header() {
  const who = session.state.value.type;
  const path = router.path.value;
  return (
    <header class="top">
      <div class="top-row">
        <Brand />
        <Navigation />
        <div class="top-middle">
          <ConnectionNotice />
          {!path.startsWith("/admin") && <SearchField />}
        </div>
        <div class="top-user">
          {who === "user" && <BalanceLink />}
          {who === "guest" && path !== "/login" && (
            <a class="tab" href="/login">
              {strings.nav.signIn}
            </a>
          )}
        </div>
      </div>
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
        if (router.path.peek() === "/") scrollTo(0, 0);
        else router.go("/");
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

function BalanceLink() {
  const money = account.money.value;
  return (
    <a class="tab balance" href="/account">
      <span class="wide-only">{strings.account.title}</span>
      <output data-testid="balance">{money ? formatMoney(money.balance) : "…"}</output>
    </a>
  );
}
