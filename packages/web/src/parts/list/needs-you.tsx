import "../../styles/list.css";
import type { ComponentChildren } from "preact";
import { commands, rules } from "../../page/client.ts";
import { hasRounds } from "../../page/has-rounds.ts";
import { may } from "../../page/may.ts";
import { list as words } from "../../strings/list.ts";
import { strings } from "../../strings/staff.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { screenPath } from "../console/menu-items.ts";
import { Icon } from "../graphics/icon.tsx";
import { Press } from "../inbox/press.tsx";
import { emergencyStop } from "../staff/emergency-stop.ts";
import { Panel } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { AdoptRules } from "./adopt-rules.tsx";
import { type Item, type ListRow, rowsOf } from "./list-rows.ts";
import { Command, ManualLink, Remedy } from "./remedy.tsx";
import { type List, useList } from "./use-list.ts";

const SCREEN_NAMES = new Map<string, string>(Object.entries(strings.screens));

/** The list of what needs a person. @param onlyProblems shows nothing while there is none */
export function NeedsYou({ onlyProblems = false }: { readonly onlyProblems?: boolean }) {
  // The list names an emergency stop, so it must not outlast the banner.
  const list = useList(JSON.stringify(emergencyStop.value));
  return <ListPanel list={list} onlyProblems={onlyProblems} />;
}

export function ListPanel({ list, onlyProblems = false }: { list: List; onlyProblems?: boolean }) {
  const { value, problem, reload } = list;
  // The emergency stop is deliberate, but whoever opens a market must know of it.
  const items = (value?.items ?? []).filter(
    ({ isProblem, kind }) => isProblem || kind === "emergency-stop" || !onlyProblems,
  );
  if (onlyProblems && items.length === 0) return null;
  const isUnread = problem !== null;
  const dismissed = items.filter(({ isDismissed }) => isDismissed === true);
  const toggle = (item: Item) => {
    const next = item.isDismissed ? dismissed.filter((one) => one !== item) : [...dismissed, item];
    return commands.call("PUT /api/auth/site", { body: { dismissedAdvice: next.map(({ id }) => id) } });
  };
  const show = (some: readonly Item[], hasMain = false) => {
    const rows = rowsOf(some, rules.value?.payments === "cashier");
    // The rows are in the order of their urgency.
    const main =
      hasMain && rows.find(({ items: [{ kind, screen }] }) => kind === "recommended-rules" || screen);
    return rows.map((row) => {
      const [item] = row.items;
      return (
        <Row key={item.id} row={row} isMain={row === main} onDone={reload}>
          {item.isDismissed !== undefined && may("PUT /api/auth/site") && (
            <Press
              text={item.isDismissed ? words.undismiss : words.dismiss}
              send={() => toggle(item)}
              onDone={reload}
            />
          )}
        </Row>
      );
    });
  };
  return (
    <Panel title={words.title} testId="needs-you">
      {isUnread && <p class="trouble">{words.unread}</p>}
      {!value && <Pending problem={problem} />}
      {value && !isUnread && items.length === dismissed.length && <p class="quiet">{words.empty}</p>}
      <div>
        {show(
          items.filter((item) => !dismissed.includes(item)),
          !onlyProblems,
        )}
        {dismissed.length > 0 && (
          <details class="list-dismissed">
            <summary class="quiet">{words.dismissed(dismissed.length)}</summary>
            {show(dismissed)}
          </details>
        )}
      </div>
    </Panel>
  );
}

/** One line, and what mends it. The reasons are folded, so that no item pushes another out of sight. */
function Row(props: { row: ListRow; isMain: boolean; onDone: () => void; children: ComponentChildren }) {
  const { row, isMain, onDone, children } = props;
  const [{ kind, manual, ...item }] = row.items;
  // A club's organiser has the competitions and their matches on one screen.
  const screen = hasRounds() && kind.startsWith("feed-") ? "club" : item.screen;
  const mayMend = may("PUT /api/admin/rules");
  const button =
    mayMend && kind === "recommended-rules" ? (
      <AdoptRules isMain={isMain} onDone={onDone} />
    ) : mayMend &&
      screen !== undefined &&
      !(screen === "club" && location.pathname === screenPath(screen)) ? (
      <a
        class={isMain ? "button small primary" : "button small"}
        href={kind === "results" && screen === "matches" ? "/admin?settle" : screenPath(screen)}
      >
        {words.open(SCREEN_NAMES.get(screen) ?? screen)}
      </a>
    ) : undefined;
  return (
    <div class="list-item" data-weight={row.weight}>
      <details>
        <summary>
          <span class="badge">{words.weights[row.weight]}</span>
          <span>
            {row.line}
            <Icon name="down" />
          </span>
        </summary>
        <div class="list-body">
          {row.items.map((item) => (
            <Explanation key={item.id} item={item} line={row.line} />
          ))}
          <div class="list-more">
            <ManualLink path={manual} text={words.manual} />
            {children}
          </div>
        </div>
      </details>
      <div class="list-actions">
        {button ?? row.commands.map((command) => <Command key={command} text={command} />)}
      </div>
    </div>
  );
}

/** @param line is shown already */
function Explanation({ item: { text, details, remedy, effect }, line }: { item: Item; line: string }) {
  const rest = text.startsWith(line) ? text.slice(line.length) : text;
  return (
    <div>
      <p>
        <strong>
          <Remedy text={rest} />
        </strong>{" "}
        <Remedy text={remedy} />
      </p>
      {details && (
        <ul>
          {details.map((detail) => (
            <li key={detail}>
              <Remedy text={detail} />
            </li>
          ))}
        </ul>
      )}
      {/* The effect is described for a book with customers and bets. */}
      {!isPointsOnly.value && <p class="quiet">{effect}</p>}
    </div>
  );
}
