import type { RefObject } from "preact";
import { useRef } from "preact/hooks";
import { commands, isStranger, rules } from "../../page/client.ts";
import { isListReady } from "../../page/demonstration.ts";
import { helpUrl, isPlayMoney, site } from "../../page/site.ts";
import { strings } from "../../strings/first-load.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { useOnScreen } from "../day/use-on-screen.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";

export function Footer() {
  const words = strings.foot;
  const { name, ageMin, notice, termsUrl, pages } = site.value;
  const footer = useRef<HTMLElement>(null);
  return (
    <footer ref={footer} class="foot">
      <div>
        {isPointsOnly.value ? (
          <p>
            {words.forPoints(name)} {notice}
          </p>
        ) : (
          <p class="age">
            <b>{ageMin ?? 18}+</b>
            <span>
              <strong>{words[isPlayMoney.value ? "playMoney" : "adults"](name)}</strong> {words.advice}{" "}
              {notice}
            </span>
          </p>
        )}
        <nav aria-label={words.label}>
          {!isPointsOnly.value && (
            <>
              <a href={helpUrl.value} rel="noreferrer">
                {words.help}
              </a>
              <a href="/account">{words.limits}</a>
              {rules.value?.showNotices === true && <a href="/rules">{words.bettingRules}</a>}
            </>
          )}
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
        {!isStranger.value && isListReady.value && <CreditsInSight footer={footer} />}
      </div>
    </footer>
  );
}

/** Most visitors never scroll to the end of the list, so their pages need not ask for the credits. */
function CreditsInSight({ footer }: { footer: RefObject<HTMLElement | null> }) {
  const wasInSight = useRef(false);
  const isInSight = useOnScreen(footer);
  wasInSight.current ||= isInSight;
  return wasInSight.current ? <Credits /> : null;
}

/** The credit lines that the sources of the matches ask for. */
function Credits() {
  const { value } = useAnswer(() => commands.call("GET /api/feeds", { query: {} }), [], ONCE);
  const credits = new Map(
    value?.items.flatMap(({ credit }) => (credit ? [[credit.text, credit.url] as const] : [])),
  );
  return [...credits].map(([text, url]) => (
    <a key={text} class="credit" href={url} rel="noreferrer">
      {text}
    </a>
  ));
}
