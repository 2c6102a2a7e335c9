import "../styles/console.css";
import "../styles/desk.css";
import "../styles/live-desk.css";
import "../styles/customers.css";
import { Fragment } from "preact";
import { isOrganiser, may, rights } from "../may.ts";
import { InboxCount } from "../parts/inbox/inbox-count.tsx";
import { ClubTabs, isClubScreen } from "../parts/organiser/club-tabs.tsx";
import { RestoreNotice } from "../parts/payments/after-restore.tsx";
import { router } from "../routing.ts";
import { strings } from "../strings/staff.ts";
import { CustomersPage } from "./customers.tsx";
import { NotFoundPage } from "./not-found.tsx";
import { SCREENS } from "./screens.tsx";

const TABS = new Map(Object.entries(strings.screens));

/** The staff's screens: everything below /admin. Without a name in the path, it shows the first that the user may use. */
export function Console() {
  const offered = SCREENS.filter(({ needs }) => may(needs));
  // The inbox has the second tab, which a phone still shows. A cashier starts at the payments all the same.
  const first = offered.find((each) => each.name !== "inbox");
  const [name = first?.name, id, item] = router.path.value.split("/").filter(Boolean).slice(1);
  if (name === "customers")
    return may("GET /api/admin/users/:id/bets") ? (
      <>
        {isClubScreen(name) && <ClubTabs current={name} />}
        <CustomersPage userId={id} item={item} />
      </>
    ) : (
      <Closed />
    );
  const screen = offered.find((each) => each.name === name);
  if (screen === undefined)
    return name === undefined || SCREENS.some((each) => each.name === name) ? <Closed /> : <NotFoundPage />;
  return (
    <>
      {isClubScreen(screen.name) ? (
        <ClubTabs current={screen.name} />
      ) : (
        <nav class="tabs console-nav" aria-label={strings.nav.desk}>
          {offered
            .filter((each) => TABS.has(each.name))
            .map((tab) => (
              <a
                key={tab.name}
                href={tab.name === "matches" ? "/admin" : `/admin/${tab.name}`}
                aria-current={tab === screen ? "page" : undefined}
              >
                {TABS.get(tab.name)} {tab.name === "inbox" && <InboxCount />}
              </a>
            ))}
          {isOrganiser() && <a href="/cluster">{strings.nav.cluster}</a>}
        </nav>
      )}
      {may("GET /api/admin/restore") && name !== "payments" && <RestoreNotice />}
      <Fragment key={id}>
        {id !== undefined && numberOf(id) === undefined ? <NotFoundPage /> : screen.page(numberOf(id))}
      </Fragment>
    </>
  );
}

function Closed() {
  return <p class="quiet">{rights.value?.wasAsked ? strings.forbidden : strings.loading}</p>;
}

function numberOf(text = ""): number | undefined {
  return /^[1-9]\d{0,14}$/.test(text) ? Number(text) : undefined;
}
