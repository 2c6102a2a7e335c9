import { computed } from "@preact/signals";
import { commands, isStranger, rules } from "../../client.ts";
import { isPlayMoney, site } from "../../site.ts";
import { strings } from "../../strings/first-load.ts";
import { useAnswer } from "../controls/use-answer.ts";

/** Unless the owner names another, help comes from a service that gives free advice in many languages. */
export const helpUrl = computed(() => site.value.helpUrl ?? "https://www.gamblingtherapy.org/");

export function Footer() {
  const words = strings.foot;
  const { name, ageMin, notice, termsUrl, pages } = site.value;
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
          {rules.value?.showNotices === true && <a href="/rules">{words.bettingRules}</a>}
          {termsUrl !== null && (
            <a href={termsUrl} rel="noreferrer">
              {words.terms}
            </a>
          )}
          {pages.map(({ slug, title }) => (
            <a key={slug} href={`/pages/${slug}`}>
              {title}
            </a>
          ))}
          <a href="/settings">{strings.settings.title}</a>
          <a href="/licenses.txt" target="_blank">
            {words.licenses}
          </a>
          {name !== "Quorumbook" && <span>{words.runsOn}</span>}
        </nav>
        {!isStranger.value && <Credits />}
      </div>
    </footer>
  );
}

/** The credit lines that the sources of the matches ask for. */
function Credits() {
  const { value } = useAnswer(() => commands.call("GET /api/feeds", { query: {} }), []);
  const credits = new Map(
    value?.items.flatMap(({ credit }) => (credit ? [[credit.text, credit.url] as const] : [])),
  );
  return [...credits].map(([text, url]) => (
    <a key={text} class="credit" href={url} rel="noreferrer">
      {text}
    </a>
  ));
}
