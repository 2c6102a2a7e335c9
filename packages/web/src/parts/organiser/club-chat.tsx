import { LANGUAGE_NAMES } from "@quorumbook/server-kit/text";
import type { Answer } from "@quorumbook/client";
import { type ClubNews, news } from "../news/news.ts";
import { notices } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { organiser } from "../../strings/organiser.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Choice } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { Panel } from "../staff/panel.tsx";
import { Pending, Trouble } from "../staff/trouble.tsx";

const words = organiser.chat;

/** The chat's webhook, and whether news goes out at all. */
export function ClubChat() {
  const { value, problem, reload } = useAnswer(news.club, []);
  const connect = useSubmit(
    (form) => news.setChat(formText(form, "url"), formText(form, "language")),
    reload,
  );
  if (!value) return <Pending problem={problem} />;
  const { sending, chat } = value;
  const onTested = (after: ClubNews): void => {
    if (after.chat?.problem === null) notices.show("good", words.tested);
    reload();
  };
  return (
    <Panel title={words.title} tools={<a href="/settings">{words.own}</a>} testId="chat">
      {sending !== "on" && <p class="note warn">{organiser.sending[sending]}</p>}
      {sending === "held" && <Press text={organiser.sending.resume} send={news.resume} onDone={reload} />}
      <p class="quiet">{words.hint}</p>
      {chat ? (
        <>
          <p>{words.connected(words.services[chat.service])}</p>
          <Trouble of={chat.problem && words.failed(chat.problem)} />
          <div class="button-row">
            <Press text={words.test} send={news.testChat} onDone={onTested} />
            <Press text={words.remove} send={() => news.setChat(null)} onDone={reload} />
          </div>
        </>
      ) : (
        <form class="form" onSubmit={connect.onSubmit}>
          <label>
            <span>{words.url}</span>
            <input
              name="url"
              type="url"
              maxLength={500}
              autocomplete="off"
              required
              aria-describedby="webhook-hint"
            />
          </label>
          <p class="hint long-words" id="webhook-hint">
            {words.urlHint}
          </p>
          <Choice
            name="language"
            label={words.language}
            choices={LANGUAGE_NAMES}
            initial={document.documentElement.lang}
          />
          <Trouble of={connect.trouble} />
          <BusyButton type="submit" class="button primary" isBusy={connect.isBusy}>
            {words.connect}
          </BusyButton>
        </form>
      )}
    </Panel>
  );
}

function Press(props: {
  text: string;
  send: () => Promise<Answer<ClubNews>>;
  onDone: (after: ClubNews) => void;
}) {
  const { isBusy, trouble, onSubmit } = useSubmit(props.send, props.onDone);
  return (
    <form onSubmit={onSubmit}>
      <BusyButton type="submit" class="button" isBusy={isBusy}>
        {props.text}
      </BusyButton>
      <Trouble of={trouble} />
    </form>
  );
}
