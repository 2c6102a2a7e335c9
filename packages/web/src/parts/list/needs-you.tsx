import "../../styles/list.css";
import type { RouteAnswer } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { commands } from "../../client.ts";
import { may } from "../../may.ts";
import { list as words } from "../../strings/list.ts";
import { strings } from "../../strings/staff.ts";
import { screenPath } from "../console/menu-items.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { Press } from "../inbox/press.tsx";
import { Panel } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { AdoptRules } from "./adopt-rules.tsx";

type Item = RouteAnswer<"GET /api/cluster/check">["items"][number];

/** Each reading makes all machines try their disks and databases. */
const ASK_EVERY_MS = 15_000;
const SCREEN_NAMES = new Map<string, string>(Object.entries(strings.screens));

/** The list that `quorumbook check` prints. @param onlyProblems shows nothing while there is none */
export function NeedsYou({ onlyProblems = false }: { readonly onlyProblems?: boolean }) {
  const { value, problem, reload } = useAnswer(
    () => commands.call("GET /api/cluster/check", { query: {} }),
    [],
  );
  useEffect(() => {
    const timer = setInterval(reload, ASK_EVERY_MS);
    return () => clearInterval(timer);
  }, []);
  const items = (value?.items ?? []).filter(({ isProblem }) => isProblem || !onlyProblems);
  if (onlyProblems && items.length === 0) return null;
  // During an upgrade, an older node may answer without items.
  const isUnread = problem !== null || (value !== undefined && !Object.hasOwn(value, "items"));
  const dismissed = items.filter(({ isDismissed }) => isDismissed === true);
  const toggle = (item: Item) => {
    const next = item.isDismissed ? dismissed.filter((one) => one !== item) : [...dismissed, item];
    return commands.call("PUT /api/auth/site", { body: { dismissedAdvice: next.map(({ id }) => id) } });
  };
  const rowOf = (item: Item) => (
    <Row key={item.id} item={item}>
      {item.kind === "recommended-rules" && may("PUT /api/admin/rules") && <AdoptRules onDone={reload} />}
      {item.isDismissed !== undefined && may("PUT /api/auth/site") && (
        <Press
          text={item.isDismissed ? words.undismiss : words.dismiss}
          send={() => toggle(item)}
          onDone={reload}
        />
      )}
    </Row>
  );
  return (
    <Panel title={words.title} testId="needs-you">
      {isUnread && <p class="trouble">{words.unread}</p>}
      {!value && <Pending problem={problem} />}
      {value && !isUnread && items.length === dismissed.length && <p class="quiet">{words.empty}</p>}
      <div>
        {items.filter((item) => !dismissed.includes(item)).map(rowOf)}
        {dismissed.length > 0 && (
          <details class="list-item">
            <summary class="quiet">{words.dismissed(dismissed.length)}</summary>
            {dismissed.map(rowOf)}
          </details>
        )}
      </div>
    </Panel>
  );
}

/** Notes and advice are folded, so that they never hide what is urgent. */
function Row({ item, children }: { item: Item; children: ComponentChildren }) {
  const { level, text, effect, remedy, details, screen, manual } = item;
  return (
    <details class="list-item" data-level={level} open={level === "fault" || level === "work"}>
      <summary>
        <span class="badge">{words.levels[level]}</span> {text}
      </summary>
      <div class="list-body">
        {details && (
          <ul>
            {details.map((detail) => (
              <li key={detail}>{detail}</li>
            ))}
          </ul>
        )}
        <p>{remedy}</p>
        <p class="quiet">{`${effect} ${words.manual} ${manual}`}</p>
        <div class="list-actions">
          {screen !== undefined && may("PUT /api/admin/rules") && (
            <a class="button" href={screenPath(screen)}>
              {words.open(SCREEN_NAMES.get(screen) ?? screen)}
            </a>
          )}
          {children}
        </div>
      </div>
    </details>
  );
}
