import type { Fixture } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { organiser } from "../../strings/organiser.ts";
import { formatList } from "../../text/list.ts";
import { GameChoice } from "../club/game-choice.tsx";
import { hasPoints } from "../../page/has-rounds.ts";
import { Icon } from "../graphics/icon.tsx";
import { AddMatches } from "./add-matches.tsx";
import { InvitationLink, InviteButton, useInvitation } from "./invitation-link.tsx";

const words = organiser.checklist;
const NAMES_MAX = 3;

interface ChecklistProps {
  readonly open: readonly Fixture[];
  readonly hasMatches: boolean;
  readonly hasJoined: boolean;
  readonly onChange: () => void;
}

/** What a club needs before it can play. It always has a game, so that step only offers another one. */
export function Checklist({ open, hasMatches, hasJoined, onChange }: ChecklistProps) {
  const invitation = useInvitation();
  const isInvited = hasJoined || invitation?.exists === true;
  const competitions = [...new Set(open.map(({ competition }) => competition))];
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
          {hasPoints() ? <GameChoice /> : <p>{words.money}</p>}
        </Step>
        <Step number={2} title={words.matches} isDone={hasMatches}>
          <div class="spread wraps">
            <p class={open.length > 0 ? undefined : "quiet"}>
              {open.length > 0
                ? words.toPlay(open.length, formatList(competitions.slice(0, NAMES_MAX)))
                : words.noMatches}
            </p>
            <div class="button-row">
              <AddMatches competition={competitions[0]} isMain={!hasMatches} onChange={onChange} />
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
