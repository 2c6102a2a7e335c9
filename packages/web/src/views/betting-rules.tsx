import { rules } from "../page/client.ts";
import { formatMoney } from "../text/money.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { care } from "../strings/care.ts";
import { strings } from "../strings/strings.ts";
import { NotFoundPage } from "./not-found.tsx";

/** How the book takes and settles bets, with the figures of its own rules. */
export function BettingRulesPage() {
  useTitle(strings.foot.bettingRules);
  if (rules.value?.showNotices !== true) return <NotFoundPage />;
  const { multiples, saleCutBp = 0 } = rules.value;
  const cut = (saleCutBp / 10_000).toLocaleString(undefined, { style: "percent", maximumFractionDigits: 2 });
  const { breaks, ...ofBets } = care.rules;
  const sections = [
    ...Object.values(ofBets),
    ...(multiples ? [care.multiples(formatMoney(multiples.payoutMax))] : []),
    care.cashOut(cut),
    breaks,
  ];
  return (
    <article class="page narrow">
      <h1>{strings.foot.bettingRules}</h1>
      {sections.map(([title, text]) => (
        <section key={title} class="panel page">
          <h2>{title}</h2>
          <p>{text}</p>
        </section>
      ))}
    </article>
  );
}
