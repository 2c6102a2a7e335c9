import "../../styles/news.css";
import type { Answer } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import {
  canPush,
  deviceIdOf,
  news,
  type OwnNews,
  subscribe,
  subscriptionFor,
  type Topic,
  type Wish,
} from "./news.ts";
import { rules, session } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { site } from "../../page/site.ts";
import { newsWords as words } from "../../strings/news.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { FailedRead } from "../controls/failed-read.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { fromFragment } from "../sign-in/newcomer.tsx";
import { doorProblemText } from "../sign-in/problem-text.ts";

type Send = (wish: Wish) => Promise<Answer<OwnNews> | string>;

/** The switches for news on this device and by mail. The link in a mail leads here too, to a button that ends the mails. */
export function NewsSettings() {
  const [token] = useState(() => fromFragment("stop"));
  const [stopped, setStopped] = useState<string | null>(null);
  const stop = async (): Promise<void> => {
    const answer = await news.stop(token ?? "");
    history.replaceState(null, "", location.pathname);
    setStopped(answer.ok ? words.stopped : doorProblemText(answer.problem));
  };
  const user = session.user.value;
  const topics = topicsFor();
  return (
    <>
      {token !== undefined && stopped === null && (
        <p>
          <button type="button" class="button primary" onClick={() => void stop()}>
            {words.stop}
          </button>
        </p>
      )}
      {stopped !== null && (
        <p class="note" role="status">
          {stopped}
        </p>
      )}
      {user && (token === undefined || stopped !== null) && <Switches key={user.id} offered={topics} />}
    </>
  );
}

function topicsFor(): readonly Topic[] {
  const { payments, table } = rules.value ?? {};
  return [
    ...(payments === "none" ? (["reminder"] as const) : []),
    ...(table === true ? (["result"] as const) : []),
    ...(may("GET /api/auth/news/club") ? (["overdue"] as const) : []),
  ];
}

async function readOwn() {
  const answer = await news.own();
  if (!answer.ok) return answer;
  const { pushKey, devices } = answer.value;
  const subscription = pushKey === null ? null : await subscriptionFor(pushKey);
  const id = subscription && (await deviceIdOf(subscription));
  return {
    ...answer,
    value: { ...answer.value, subscription, here: devices.find((one) => one.id === id) ?? null },
  };
}

function Switches({ offered }: { offered: readonly Topic[] }) {
  const { value, problem } = useAnswer(readOwn, []);
  if (!value?.pushKey || (offered.length === 0 && !value.mail && !value.here))
    return <FailedRead problem={problem} />;
  const { pushKey, canMail, mail, here } = value;
  const byPush: Send = async (wish) => {
    const subscription = value.subscription ?? (await subscribe(pushKey));
    return subscription ? await news.byPush(subscription, wish) : strings.settings.notificationsBlocked;
  };
  return (
    <section class="panel form" data-testid="news">
      <h2>{words.title}</h2>
      <Channel name={words.here} offered={offered} stored={here} send={canPush ? byPush : null}>
        {isSecureContext ? words.noPush : words.noHttps}
      </Channel>
      {site.value.mail && (
        <Channel name={words.byMail} offered={offered} stored={mail} send={canMail ? news.byMail : null}>
          <a href="/account">{words.noAddress}</a>
        </Channel>
      )}
    </section>
  );
}

/** @param children say why the channel cannot be used, if `send` is null */
function Channel(props: {
  name: string;
  offered: readonly Topic[];
  stored: Wish | null;
  send: Send | null;
  children: ComponentChildren;
}) {
  const { name, offered, stored, send } = props;
  const language = document.documentElement.lang;
  const [chosen, setChosen] = useState(stored?.topics ?? []);
  const [isBusy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState("");
  const change = async (topics: readonly Topic[]): Promise<void> => {
    if (!send) return;
    setBusy(true);
    setChosen(topics);
    const answer = await send({ language, topics });
    const failure = typeof answer === "string" ? answer : answer.ok ? "" : problemText(answer.problem);
    if (failure !== "") setChosen(chosen);
    setTrouble(failure);
    setBusy(false);
  };
  // The language is chosen on this page, so the news follows it at once.
  useEffect(() => {
    if (stored && stored.language !== language) void change(stored.topics);
  }, []);
  return (
    <fieldset class="news-channel" aria-busy={isBusy}>
      <legend>{name}</legend>
      {send ? (
        [...new Set([...offered, ...(stored?.topics ?? [])])].map((topic) => (
          <label key={topic} class="choice">
            <input
              type="checkbox"
              checked={chosen.includes(topic)}
              onClick={(event) => isBusy && event.preventDefault()}
              onChange={() =>
                isBusy ||
                void change(
                  chosen.includes(topic) ? chosen.filter((one) => one !== topic) : [...chosen, topic],
                )
              }
            />
            <span>{words.topics[topic]}</span>
          </label>
        ))
      ) : (
        <p class="quiet">{props.children}</p>
      )}
      {trouble !== "" && (
        <p class="trouble" role="alert">
          {trouble}
        </p>
      )}
    </fieldset>
  );
}
