// The whole page: a story or the visitor's bets, the picture, the controls of time, and the panels below.
import { useEffect, useRef } from "preact/hooks";
import { Icon } from "../../parts/graphics/icon.tsx";
import { addressOf } from "../model/address.ts";
import { NEW_RUN, type Player } from "../player.ts";
import { GUIDED } from "../stories/guided.ts";
import { About } from "./about.tsx";
import { BetBar, SetUp } from "./betting.tsx";
import { BrokenRules } from "./broken-rules.tsx";
import { FollowedBet } from "./followed-bet.tsx";
import { Guide } from "./guide.tsx";
import { History } from "./history.tsx";
import { Lanes } from "./lanes.tsx";
import { Stage } from "./stage.tsx";
import { Transport } from "./transport.tsx";

export function Laboratory({ player }: { player: Player }) {
  const staged = player.staged.value;
  return (
    <>
      <header class="lab-top">
        <div>
          <h1>The Raft laboratory</h1>
          <p>Try to make this cluster lose a bet. It runs Quorumbook’s real code in your browser.</p>
        </div>
        <Chapters current={staged?.story.id} />
      </header>
      <main class="lab">
        <p class="lab-trouble" role="alert">
          {player.trouble.value}
        </p>
        <div class={staged ? "bench in-story" : "bench"}>
          <div class="dock">
            {staged ? <Guide player={player} staged={staged} /> : <BetBar player={player} />}
            {!staged && <Transport player={player} />}
          </div>
          <div class="cluster-picture">
            <Stage player={player} />
            <Lanes player={player} />
          </div>
          {staged && <Transport player={player} />}
        </div>
        <div class="lab-panels">
          <FollowedBet player={player} />
          <History player={player} />
          <BrokenRules player={player} />
          {!staged && <SetUp player={player} />}
        </div>
        <About />
      </main>
    </>
  );
}

function Chapters({ current }: { current: string | undefined }) {
  const list = useRef<HTMLElement>(null);
  // On a phone, the list is wider than the screen.
  useEffect(() => {
    const link = list.current?.querySelector<HTMLElement>("[aria-current]");
    if (link) list.current?.scrollTo(link.offsetLeft - (innerWidth - link.offsetWidth) / 2, 0);
  }, [current]);
  return (
    <nav aria-label="Stories" ref={list}>
      {GUIDED.map(({ id, title }, position) => (
        <a key={id} href={`#story=${id}`} aria-current={id === current ? "page" : undefined}>
          <b>{position + 1}</b> {title}
        </a>
      ))}
      <a href={`#${addressOf(NEW_RUN)}`} aria-current={current === undefined ? "page" : undefined}>
        <Icon name="bolt" /> Free play
      </a>
    </nav>
  );
}
