import { session } from "../../client.ts";
import { hasSlip } from "../../router.ts";
import { router } from "../../routing.ts";
import { strings } from "../../strings.ts";
import { tabName } from "../slip/slip-panel.tsx";
import { type SlipTab, showSlip, slipTab } from "../slip/slip-view.ts";

/** In the header; on narrow screens it is a bar at the bottom, which also opens the slip. */
export function Navigation() {
  const role = session.user.value?.role ?? "bettor";
  const path = router.path.value;
  const words = strings.nav;
  const isCustomers = path.startsWith("/admin/customers");
  const link = (href: string, text: string, isHere: boolean) => (
    <a class="tab" href={href} aria-current={isHere ? "page" : undefined}>
      {text}
    </a>
  );
  return (
    <nav class="top-nav" aria-label={words.label}>
      {link("/", words.matches, hasSlip(router.route.value))}
      <SheetButton tab="bets" />
      <SheetButton tab="slip" />
      {role === "admin" && link("/admin", words.desk, path.startsWith("/admin") && !isCustomers)}
      {role === "admin" && link("/admin/customers", words.customers, isCustomers)}
      {role !== "bettor" && link("/cluster", words.cluster, path === "/cluster")}
    </nav>
  );
}

function SheetButton({ tab }: { tab: SlipTab }) {
  const isOpen = router.isSheetOpen.value && slipTab.value === tab;
  const press = (): void => {
    if (!hasSlip(router.route.peek())) router.go("/");
    if (isOpen) router.closeSheet();
    else showSlip(tab);
  };
  return (
    <button
      type="button"
      class="tab sheet-only"
      aria-expanded={isOpen}
      data-testid={`${tab}-bar`}
      onClick={press}
    >
      {tabName(tab)}
    </button>
  );
}
