import { strings } from "../../strings.ts";

/** This service gives free advice in many languages. */
export const HELP_URL = "https://www.gamblingtherapy.org/";

export function Footer() {
  const words = strings.foot;
  return (
    <footer class="foot">
      <div>
        <p class="age">
          <b>18+</b>
          <span>
            <strong>{words.adults("Quorumbook")}</strong> {words.advice}
          </span>
        </p>
        <nav aria-label={words.label}>
          <a href={HELP_URL} rel="noreferrer">
            {words.help}
          </a>
          <a href="/account">{words.limits}</a>
          <a href="/settings">{strings.settings.title}</a>
        </nav>
      </div>
    </footer>
  );
}
