import type { Answer } from "@quorumbook/client";
import { sourceWarnings } from "../../club/source-warnings.ts";
import { commands, notices } from "../../page/client.ts";
import { competitions as words } from "../../strings/competitions.ts";
import { Checkbox } from "../controls/field.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { customerPath } from "../staff/links.tsx";
import { Panel } from "../staff/panel.tsx";
import { Trouble } from "../staff/trouble.tsx";
import { startText } from "../desk/match-state.tsx";
import { callOffFeed } from "./call-off-feed.ts";
import { ChooseCompetition } from "./choose-competition.tsx";
import { useFeedAccounts } from "./feed-accounts.tsx";
import { type Following, isStarting, type Offer } from "./use-competitions.ts";

/** It stands below the round, once the checklist has gone. */
export function CompetitionsPanel({ following }: { following: Following }) {
  if (!following.value?.followed.length) return null;
  return (
    <Panel title={words.title} tools={<ChooseCompetition following={following} />}>
      <FollowedCompetitions following={following} />
    </Panel>
  );
}

/** Each competition with its last success, and why none can be chosen here. */
export function FollowedCompetitions({ following }: { following: Following }) {
  const { value, problem } = following;
  const account = useFeedAccounts()?.[0];
  if (!value) return <Trouble of={problem} />;
  const { mode, followed } = value;
  const isHalted = account !== undefined && (account.isBlocked || account.isRevoked) && followed.length > 0;
  return (
    <>
      {followed.map((offer) => (
        <Followed key={offer.id} offer={offer} following={following} mayRun={mode === "page" && !isHalted} />
      ))}
      {isHalted && (
        <p class="note warn">
          <span>
            {account.isBlocked ? words.blocked : words.revoked}{" "}
            <a href={customerPath(account.id)}>{words.unblock}</a>
          </span>
        </p>
      )}
      {mode !== "page" && <p class="quiet long-words">{words.modes[mode]}</p>}
    </>
  );
}

function Followed({ offer, following, mayRun }: { offer: Offer; following: Following; mayRun: boolean }) {
  const { id, name, serviceTitle } = offer;
  const report = following.reportOf(id);
  const last = report?.lastSuccessAt ? words.updated(startText(report.lastSuccessAt)) : words.never;
  const doubt = report?.waiting.find(({ code }) => code === "otherName");
  return (
    <div class="spread wraps" data-testid="followed">
      <p>
        <b>{name}</b>
        <br />
        <small class="quiet" role="status">
          {serviceTitle} · {mayRun && isStarting(report) ? words.starting : last}
        </small>
        {report?.error && (
          <small class="loss followed-error">
            {words.fails(serviceTitle, report.error.replace(/\.$/, ""))}
          </small>
        )}
        {sourceWarnings(report).map((warning) => (
          <small key={warning} class="loss followed-error">
            {warning}
          </small>
        ))}
        {doubt && (
          <small class="loss followed-error">
            {words.inDoubt(doubt.reason)} <a href="/admin/teams">{words.joinNames}</a>
          </small>
        )}
      </p>
      {following.value?.mode !== "setting" && (
        <div class="button-row">
          <ChooseCompetition following={following} text={words.change} replaced={offer} />
          <ActionButton
            title={words.stopTitle(name)}
            text={words.stop}
            action={words.stop}
            hint={words.stopHint}
            reason="none"
            send={({ form }) => stop(id, form.has("takeBack"))}
            onDone={(isTakenBack) => {
              notices.show("good", (isTakenBack ? words.takenBack : words.stopped)(name));
              following.onChange();
            }}
          >
            <Checkbox name="takeBack" label={words.takeBack} initial={false} />
            <p class="quiet">{words.takeBackHint}</p>
          </ActionButton>
        </div>
      )}
    </div>
  );
}

/** The feed stops first, so that it adds no match meanwhile. If the rest fails, the same button does it again. */
async function stop(feed: string, takesBack: boolean): Promise<Answer<boolean>> {
  const stopped = await commands.call("POST /api/auth/competitions", { body: { stop: feed } });
  if (!stopped.ok || !takesBack) return stopped.ok ? { ...stopped, value: false } : stopped;
  return await callOffFeed(feed);
}
