import { isOrganiser } from "../../may.ts";
import { organiser } from "../../strings/organiser.ts";

/** Whether this screen of the desk stands under the organiser's few tabs. */
export function isClubScreen(name: string): boolean {
  return isOrganiser() && Object.hasOwn(organiser.tabs, name);
}

/** What a club needs. The last tab leads to the whole desk of a bookmaker. */
export function ClubTabs({ current }: { current: string }) {
  return (
    <nav class="tabs console-nav club-tabs" aria-label={organiser.title}>
      {Object.entries(organiser.tabs).map(([name, text]) => (
        <a key={name} href={`/admin/${name}`} aria-current={name === current ? "page" : undefined}>
          {text}
        </a>
      ))}
      <a href="/admin">{organiser.desk}</a>
    </nav>
  );
}
