import type { Fixture } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { organiser } from "../../strings/organiser.ts";
import { formatList } from "../../text/list.ts";
import { GameChoice } from "../club/game-choice.tsx";
import { hasRounds } from "../../page/has-rounds.ts";
import { Icon } from "../graphics/icon.tsx";
import { AddMatches } from "./add-matches.tsx";
import { ChooseCompetition } from "./choose-competition.tsx";
import { FollowedCompetitions } from "./followed-competitions.tsx";
import { InvitationLink, InviteButton, useInvitation } from "./invitation-link.tsx";
import type { Following } from "./use-competitions.ts";

const words = organiser.checklist;
const NAMES_MAX = 3;

interface ChecklistProps {
  readonly open: readonly Fixture[];
  readonly hasMatches: boolean;
  readonly hasJoined: boolean;
  readonly following: Following;
  readonly onChange: () => void;
}

/** What a club needs before it can play. It always has a game, so that step only offers another one. */
export function Checklist({ open, hasMatches, hasJoined, following, onChange }: ChecklistProps) {
  const invitation = useInvitation();
  const isInvited = hasJoined || invitation?.exists === true;
  const competitions = [...new Set(open.map(({ competition }) => competition))];
  const mayChoose = following.value?.mode === "page";
  const isEmpty = !hasMatches && !following.value?.followed.length;
  const hint = mayChoose ? words.chooseMatches : words.noMatches;
  return (
    <section class="card checklist" data-testid="checklist">
      <div>
        <h2>{words.title}</h2>
        <p class="quiet">
          {hasMatches && isInvited ? words.ready : words.progress(1 + +hasMatches + +isInvited)}
        </p>
      </div>
      <ol>
        <Step number={1} title={words.game} isDone>
          {hasRounds() ? <GameChoice /> : <p>{words.money}</p>}
        </Step>
        <Step number={2} title={words.matches} isDone={hasMatches}>
          <div class="stack">
            {open.length > 0 && (
              <p>{words.toPlay(open.length, formatList(competitions.slice(0, NAMES_MAX)))}</p>
            )}
            {open.length === 0 && !following.value?.followed.length && <p class="quiet">{hint}</p>}
            <FollowedCompetitions following={following} />
            <div class="button-row">
              <ChooseCompetition following={following} isMain={isEmpty} />
              <AddMatches competition={competitions[0]} isMain={isEmpty && !mayChoose} onChange={onChange} />
            </div>
          </div>
        </Step>
        <Step number={3} title={words.invite} isDone={isInvited}>
          {invitation?.own ? (
            <InvitationLink invitation={invitation.own} />
          ) : (
            invitation && <InviteButton isAnother={invitation.exists} />
          )}
        </Step>
      </ol>
    </section>
  );
}

function Step(props: { number: number; title: string; isDone: boolean; children: ComponentChildren }) {
  const { number, isDone } = props;
  return (
    <li class={isDone ? "done" : undefined}>
      <span class="checklist-mark" role="img" aria-label={isDone ? words.done : words.toDo}>
        {isDone ? <Icon name="check" /> : number}
      </span>
      <h3>{props.title}</h3>
      <div>{props.children}</div>
    </li>
  );
}
