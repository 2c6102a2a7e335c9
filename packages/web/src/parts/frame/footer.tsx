import { computed } from "@preact/signals";
import { isPlayMoney, site } from "../../site.ts";
import { strings } from "../../strings.ts";

/** Unless the owner names another, help comes from a service that gives free advice in many languages. */
export const helpUrl = computed(() => site.value.helpUrl ?? "https://www.gamblingtherapy.org/");

export function Footer() {
  const words = strings.foot;
  const { name, ageMin, notice, termsUrl } = site.value;
  return (
    <footer class="foot">
      <div>
        <p class="age">
          <b>{ageMin ?? 18}+</b>
          <span>
            <strong>{words[isPlayMoney.value ? "playMoney" : "adults"](name)}</strong> {words.advice} {notice}
          </span>
        </p>
        <nav aria-label={words.label}>
          <a href={helpUrl.value} rel="noreferrer">
            {words.help}
          </a>
          <a href="/account">{words.limits}</a>
          {termsUrl !== null && (
            <a href={termsUrl} rel="noreferrer">
              {words.terms}
            </a>
          )}
          <a href="/settings">{strings.settings.title}</a>
          {name !== "Quorumbook" && <span>{words.runsOn}</span>}
        </nav>
      </div>
    </footer>
  );
}
