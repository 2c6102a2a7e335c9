import { useLayoutEffect, useState } from "preact/hooks";
import { session } from "../../page/client.ts";
import { groupBy } from "../../matches/match-day.ts";
import { isOrganiser } from "../../page/may.ts";
import { router } from "../../page/routing.ts";
import { consoleWords as words } from "../../strings/console.ts";
import { strings } from "../../strings/staff.ts";
import { Dialog } from "../controls/dialog.tsx";
import { InboxCount } from "../inbox/inbox-count.tsx";
import { Icon } from "../graphics/icon.tsx";
import type { MenuItem } from "./menu-items.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";

interface MenuProps {
  readonly items: readonly MenuItem[];
  readonly current: string | undefined;
}

const IN_BAR_MAX = 4;
/** What staff look at on a phone, next to the first group. */
const IN_BAR = new Set(["matches", "customers", "payments"]);

const MORE_ICON = "M4 7h16M4 12h16M4 17h16";

/** The book's main screens, and the others under "More", which opens by itself when one of them is shown. */
export function Menu({ items, current }: MenuProps) {
  const folded = items.filter(({ isFolded }) => isFolded);
  // The menu is longer than a laptop's screen.
  useLayoutEffect(() => {
    document.querySelector(".console-side [aria-current]")?.scrollIntoView({ block: "nearest" });
  }, [current]);
  return (
    <>
      <Groups items={items.filter(({ isFolded }) => !isFolded)} current={current} />
      {folded.length > 0 && (
        <details class="menu-more" open={folded.some(({ name }) => name === current)}>
          <summary>
            <MenuIcon line={MORE_ICON} />
            {words.more}
          </summary>
          <Groups items={folded} current={current} />
        </details>
      )}
    </>
  );
}

/** The screens, grouped by task. */
function Groups({ items, current }: MenuProps) {
  return (
    <div class="menu">
      {groupBy(items, ({ group }) => group).map(([group, members]) => (
        <div key={group}>
          {group !== "first" && <p>{words.groups[group]}</p>}
          {members.map((item) => (
            <MenuLink key={item.name} item={item} current={current} />
          ))}
        </div>
      ))}
    </div>
  );
}

/** A phone has the main screens in a bar at the bottom, and the whole menu behind its last button. */
export function MenuBar({ items, current }: MenuProps) {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  useLayoutEffect(close, [router.path.value]);
  // A club for points has no further screens, so its bar leads back to the round instead.
  const isWhole = isOrganiser() && isPointsOnly.value;
  const main = items.filter(
    ({ name, group }) => items.length <= IN_BAR_MAX || group === "first" || IN_BAR.has(name),
  );
  return (
    <>
      <nav class="top-nav" aria-label={words.menu}>
        {isWhole && (
          <a class="tab" href="/">
            <Icon name="pitch" />
            {strings.nav.round}
          </a>
        )}
        {main.slice(0, IN_BAR_MAX).map((item) => (
          <MenuLink key={item.name} item={item} current={current} kind="tab" />
        ))}
        {!isWhole && (
          <button type="button" class="tab" aria-haspopup="dialog" onClick={() => setOpen(true)}>
            <MenuIcon line={MORE_ICON} />
            {words.more}
          </button>
        )}
      </nav>
      {isOpen && (
        <Dialog title={words.menu} onClose={close}>
          <button type="button" class="icon-button menu-close" aria-label={words.close} onClick={close}>
            <Icon name="close" />
          </button>
          <Groups items={items} current={current} />
          <WaysOut />
        </Dialog>
      )}
    </>
  );
}

/** Leads to the customers' site, and to the user's own account. */
export function WaysOut() {
  const user = session.user.value;
  return (
    <div class="ways-out">
      {isOrganiser() ? <a href="/">{words.backToClub}</a> : <a href="/matches">{words.site}</a>}
      <a href="/account" title={user ? strings.customers.roles[user.role] : undefined}>
        <Icon name="user" />
        <span class="cut" translate={false}>
          {user?.username}
        </span>
      </a>
      <button type="button" onClick={() => void session.logout()}>
        {words.signOut}
      </button>
    </div>
  );
}

function MenuLink({ item, current, kind }: { item: MenuItem; current: string | undefined; kind?: "tab" }) {
  return (
    <a class={kind} href={item.path} aria-current={item.name === current ? "page" : undefined}>
      <MenuIcon line={item.icon} />
      <span class="cut">{item.text}</span>
      {item.name === "inbox" && <InboxCount />}
    </a>
  );
}

function MenuIcon({ line }: { line: string }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={line} />
    </svg>
  );
}
