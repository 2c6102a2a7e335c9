import type { Answer, RouteAnswer } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { commands, notices, serverClock } from "../../page/client.ts";
import { competitions as words } from "../../strings/competitions.ts";
import { strings } from "../../strings/staff.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { DialogButton } from "../controls/dialog-button.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { startText } from "../desk/match-state.tsx";
import { Trouble } from "../staff/trouble.tsx";
import { callOffFeed } from "./call-off-feed.ts";
import { joinServices } from "./join-services.ts";
import type { Competitions, Following, Offer } from "./use-competitions.ts";

type Preview = RouteAnswer<"POST /api/auth/competitions/preview">;

/** Opens the list. It is not there while the choice would not count. @param replaced is stopped with the choice */
export function ChooseCompetition(props: {
  following: Following;
  text?: string;
  isMain?: boolean;
  replaced?: Offer;
}) {
  const { following, replaced } = props;
  const { value } = following;
  if (value?.mode !== "page") return null;
  return (
    <DialogButton
      text={props.text ?? (value.followed.length > 0 ? words.add : words.choose)}
      kind={props.isMain ? "primary" : undefined}
      dialog={(close) => (
        <ChoiceDialog following={following} listed={value} replaced={replaced} onClose={close} />
      )}
    />
  );
}

interface ChoiceProps {
  readonly following: Following;
  readonly listed: Competitions;
  readonly replaced: Offer | undefined;
  readonly onClose: () => void;
}

function ChoiceDialog(props: ChoiceProps) {
  const { listed, replaced, onClose } = props;
  const [offer, setOffer] = useState<Offer>();
  const taken = listed.followed.map(({ id }) => id).filter((id) => id !== replaced?.id);
  const list = (isTournament: boolean) => (
    <section key={String(isTournament)}>
      <h3>{isTournament ? words.kinds.tournaments : words.kinds.leagues}</h3>
      <ul class="competition-list">
        {[
          ...Map.groupBy(
            listed.offers.filter((one) => one.isTournament === isTournament),
            ({ name }) => name,
          ),
        ].map(([name, offers]) => (
          <li key={name}>
            <p>
              <b>{name}</b> <small class="quiet">{offers[0]?.region}</small>
            </p>
            {offers.map((one) => {
              const key =
                words.key[!one.needsKey ? "none" : listed.keyed.includes(one.service) ? "known" : "needed"];
              const note = taken.includes(one.id) ? words.following : key;
              return (
                <button
                  key={one.id}
                  type="button"
                  aria-label={`${name}. ${note}. ${one.results}`}
                  disabled={taken.includes(one.id)}
                  onClick={() => setOffer(one)}
                >
                  <b>{note}</b> <small>{one.results}</small>
                </button>
              );
            })}
          </li>
        ))}
      </ul>
    </section>
  );
  return (
    <Dialog title={offer?.name ?? words.choose} onClose={onClose}>
      {offer ? (
        <FirstMatches {...props} offer={offer} onBack={() => setOffer(undefined)} />
      ) : (
        <div class="form action roomy">
          {[...new Set(listed.offers.map(({ isTournament }) => isTournament))].map(list)}
          <p class="button-row action-foot">
            <button type="button" class="button" onClick={onClose}>
              {strings.cancel}
            </button>
          </p>
        </div>
      )}
    </Dialog>
  );
}

/** One button first shows the matches, and then saves what was shown. */
function FirstMatches(props: ChoiceProps & { offer: Offer; onBack: () => void }) {
  const { offer, listed, replaced, following } = props;
  const { id, serviceTitle: service } = offer;
  const lacksKey = offer.needsKey && !listed.keyed.includes(offer.service);
  const [typed, setTyped] = useState("");
  const [seen, setSeen] = useState<{ key: string; preview: Preview }>();
  const [takesBack, setTakesBack] = useState(false);
  const { value: calledOff } = useAnswer(
    () =>
      commands.fixtures({
        feed: id,
        state: "abandoned",
        from: new Date(serverClock.now.peek()).toISOString(),
        limit: 1,
      }),
    [id],
  );
  const key = typed.trim();
  const preview = seen?.key === key ? seen.preview : undefined;
  const isGood = preview?.problem === null;
  const withKey = key === "" ? {} : { key };

  const look = async (): Promise<Answer<unknown> | string> => {
    if (!/^[!-~]*$/.test(key)) return words.badKey;
    setSeen(undefined);
    const answer = await commands.call("POST /api/auth/competitions/preview", { body: { id, ...withKey } });
    if (answer.ok) setSeen({ key, preview: answer.value });
    return answer;
  };
  const save = async (): Promise<Answer<unknown>> => {
    // The book still watches a feed that the server's settings have named, and would suspend its matches after a stop.
    if (following.reportOf(id)?.validUntil)
      await commands.call("DELETE /api/feeds/:name", { params: { name: id } });
    if (preview?.competition) await joinServices(offer, listed.offers, preview.competition);
    const body = { follow: id, ...withKey, ...(replaced && { stop: replaced.id }) };
    const answer = await commands.call("POST /api/auth/competitions", { body });
    if (!answer.ok) return answer;
    const takenBack = replaced && takesBack ? await callOffFeed(replaced.id) : undefined;
    if (takenBack?.ok === false) return takenBack;
    notices.show("good", words.followed(offer.name));
    props.onClose();
    following.onChange();
    return answer;
  };
  const { isBusy, trouble, onSubmit } = useSubmit(isGood ? save : look, () => undefined);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    // The button that had the focus is gone with the list.
    const next = form.current?.querySelector<HTMLElement>(lacksKey ? "input" : "[type=submit]");
    next?.focus();
    if (!lacksKey) next?.click();
  }, []);

  return (
    <form ref={form} class="form action" onSubmit={onSubmit}>
      <p class="quiet">{words.from(service, offer.results)}</p>
      {offer.needsKey && (
        <div>
          <label>
            <span>{lacksKey ? words.keyLabel(service) : words.otherKey(service)}</span>
            <input
              type="password"
              autocomplete="new-password"
              maxLength={200}
              required={lacksKey}
              aria-describedby="key-hint"
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </label>
          <small class="quiet" id="key-hint">
            {words.keyHint(service)}
          </small>
        </div>
      )}
      <div class="stack" role="status">
        {isBusy && !preview && <p class="quiet">{words.asking(service)}</p>}
        {isGood && <Matches preview={preview} />}
      </div>
      {isGood && replaced && replaced.name !== offer.name && (
        <>
          <p class="note">{takesBack ? words.takeBackHint : words.replaces(replaced.name)}</p>
          <label class="choice">
            <input
              type="checkbox"
              checked={takesBack}
              onInput={(event) => setTakesBack(event.currentTarget.checked)}
            />
            <span>{words.takeBack}</span>
          </label>
        </>
      )}
      {isGood && Boolean(calledOff?.items.length) && <p class="note warn">{words.staysOff}</p>}
      <Trouble of={preview?.problem ? words.problems[preview.problem](service) : trouble} />
      <p class="button-row">
        <BusyButton type="submit" class="button primary" isBusy={isBusy}>
          {isGood ? words.follow : preview ? words.again : words.show}
        </BusyButton>
        <button type="button" class="button" onClick={props.onBack}>
          {words.back}
        </button>
      </p>
    </form>
  );
}

function Matches({ preview: { first, coming, awaited, teams, overdue } }: { preview: Preview }) {
  return (
    <>
      <ul class="first-matches" aria-label={words.first}>
        {first.map(({ name, startsAt }) => (
          <li key={`${name} ${startsAt}`}>
            <b>{name}</b> <small class="quiet">{startText(startsAt)}</small>
          </li>
        ))}
      </ul>
      <p>
        {words.summary(coming, teams)} {awaited > 0 && words.later(awaited)}
      </p>
      {overdue > 0 && <p class="note warn">{words.behind(overdue)}</p>}
    </>
  );
}
