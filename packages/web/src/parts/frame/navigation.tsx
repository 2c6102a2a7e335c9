import { account, rules, session } from "../../page/client.ts";
import { isOpenDemo } from "../../page/demonstration.ts";
import { isOrganiser, rights } from "../../page/may.ts";
import { hasSlip } from "../../page/router.ts";
import { router } from "../../page/routing.ts";
import { strings } from "../../strings/first-load.ts";
import { isRoundFirst, listPath, isPointsOnly } from "../../page/has-rounds.ts";
import { hasOnlyGames } from "../games/only-games.ts";
import { Icon } from "../graphics/icon.tsx";
import type { IconName } from "../graphics/icons.ts";
import { mayBet } from "../../page/has-money.ts";
import { PickCount } from "../slip/slip-panel.tsx";
import { showSlip } from "../../page/slip-view.ts";
import { isNarrow } from "../../page/screen-width.ts";

/** The navigation stands in the header. On narrow screens it is a bar at the bottom, which also opens the slip. */
export function Navigation() {
  const path = router.path.value;
  const words = strings.nav;
  const isStaff = rights.value !== null && !session.lacksSecondFactor.value;
  const isCovered = router.isSheetOpen.value && isNarrow.value;
  const link = (href: string, icon: IconName, text: string, isHere = path === href) => (
    <a class="tab" href={href} aria-current={isHere && !isCovered ? "page" : undefined}>
      <Icon name={icon} />
      {text}
    </a>
  );
  const table =
    rules.value?.table === true &&
    link("/table", "cup", words.table, /^\/(table|honours|members)/.test(path));
  const hasPrices = hasSlip(router.route.value);
  // Where the round comes first, the links about bets appear when the member turns to betting.
  const isBetting = !isPointsOnly.value && (!isRoundFirst.value || hasPrices || path === "/bets");
  const hasBetLeft = isPointsOnly.value && !!account.money.value?.openStake;
  const toggleSlip = (): void => {
    if (!hasSlip(router.route.peek())) router.go(listPath());
    if (isCovered) router.closeSheet();
    else showSlip();
  };
  return (
    <nav class="top-nav" aria-label={words.label}>
      {isRoundFirst.value ? (
        <>
          {link("/", "pitch", words.round)}
          {table}
          {!isPointsOnly.value && link(listPath(), "coin", words.betting, hasPrices)}
        </>
      ) : hasOnlyGames.value ? (
        link("/", "flag", words.games, hasPrices)
      ) : (
        link("/", "pitch", words.matches, hasPrices)
      )}
      {(isBetting || hasBetLeft) && mayBet() && link("/bets", "bets", strings.bets.title)}
      {!isRoundFirst.value && table}
      {isOrganiser()
        ? link("/admin/club", "people", "Club")
        : (isStaff || isOpenDemo.value) && link("/admin", "desk", words.desk)}
      {mayBet() && isBetting && (
        <button
          type="button"
          class="tab sheet-only"
          aria-expanded={isCovered}
          data-testid="slip-bar"
          onClick={toggleSlip}
        >
          <Icon name="slip" />
          {strings.slip.title} <PickCount />
        </button>
      )}
    </nav>
  );
}
