// One strip shows why this product exists: anybody can kill the leader, and no bet goes missing.
import "../../styles/strip.css";
import type { DemoState } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { notices, serverClock } from "../../page/client.ts";
import { formatCount } from "../../text/number.ts";
import { type BetCheck, BETS_MAX } from "../../stores/bet-check.ts";
import type { DemoStore } from "../../stores/demo.ts";
import { hindranceOf, type LogPicture, nextPicture, votersOf } from "../../stores/log-picture.ts";
import { strings } from "../../strings/strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { Icon } from "../graphics/icon.tsx";
import { NodePicture } from "./node-picture.tsx";

interface Shown {
  readonly state: DemoState;
  readonly log: LogPicture;
}

interface Props {
  readonly demo: DemoStore;
  /** For an admin, who may read everybody's bets. Simulated customers check their own. */
  readonly check?: BetCheck | undefined;
  /** False on a page that draws the nodes itself, and links to the laboratory. */
  readonly hasPicture?: boolean;
}

export function DemoStrip({ demo, check, hasPicture = true }: Props) {
  const words = strings.strip;
  const [isStill, setStill] = useState(false);
  const [isKilling, setKilling] = useState(false);
  const latest = useDemoState(demo);
  useEffect(() => demo.state.subscribe((state) => state && check?.follow(state)), []);
  const held = useRef(latest);
  if (!isStill) held.current = latest;
  const shown = held.current;
  if (!shown || !latest) return null;
  const hindrance = hindranceOf(shown.state);
  const isStarting = shown.state.nodes.some((node) => node.isStarting);
  const kill = async (): Promise<void> => {
    setStill(false);
    setKilling(true);
    await check?.remember();
    if (!(await demo.killLeader())) notices.show("plain", words.notKilled);
    setKilling(false);
  };
  return (
    <section
      class={`strip${hasPicture ? "" : " in-a-row"}${isStill ? " paused" : ""}`}
      aria-label={words.label}
      data-testid="strip"
    >
      <div>
        <div class="demo-say">
          <h2>{hindrance ? words.stuck : strings.demoTitle}</h2>
          {hindrance ? (
            <p>
              {hindrance === "no-leader" ? words.electing : words.noMajority}{" "}
              {isStarting && <span class="wide-only">{words.starting}</span>}
            </p>
          ) : (
            <p>
              {votersOf(shown.state).length === 3 && (
                <span class="wide-only">
                  {words.nodes} {words.dare}{" "}
                </span>
              )}
              {hasPicture && (
                <a href="/lab/" target="_blank" rel="noreferrer">
                  {words.laboratory}
                </a>
              )}
            </p>
          )}
        </div>
        <div class="demo-buttons">
          <BusyButton
            type="button"
            class="button"
            isBusy={isKilling || votersOf(latest.state).some(({ state }) => state !== "up")}
            onClick={() => void kill()}
          >
            <Icon name="bolt" />
            {words.kill}
          </BusyButton>
          <button
            type="button"
            class="icon-button"
            aria-label={isStill ? words.move : words.pause}
            onClick={() => setStill(!isStill)}
          >
            <Icon name={isStill ? "play" : "pause"} />
          </button>
        </div>
        {hasPicture && <NodePicture state={shown.state} log={shown.log} />}
        <Counts {...shown} check={check} />
      </div>
    </section>
  );
}

/** Follows the demonstration while the strip is shown. */
function useDemoState(demo: DemoStore): Shown | null {
  const [shown, setShown] = useState<Shown | null>(null);
  useEffect(() => {
    const leaving = new AbortController();
    void demo.follow(leaving.signal);
    const stop = demo.state.subscribe((state) => {
      if (state)
        setShown((before) => ({ state, log: nextPicture(before?.log ?? null, state, serverClock.exact()) }));
    });
    return () => {
      stop();
      leaving.abort();
    };
  }, []);
  return shown;
}

function Counts({ state: { load }, log, check }: Shown & Pick<Props, "check">) {
  const words = strings.strip;
  const figure = (name: "checked" | "lost" | "doubled") => load[name] + (check?.figures.value[name] ?? 0);
  // Only the servers' figures count here, so a reload changes nothing. The crowd's count may be newer than the nodes'.
  const reached = Object.values(log.reached);
  const placed = Math.max(load.accepted, ...reached);
  // While bets still wait, the pause counts on.
  const pause = log.pause && (log.pause.ms ?? Math.max(0, serverClock.exact() - log.pause.since));
  const count = (id: keyof typeof words.counts, text: string, kind?: string) => (
    <div class={kind}>
      <dt>{words.counts[id]}</dt>
      <dd class="number" data-testid={`strip-${id}`}>
        {text}
      </dd>
    </div>
  );
  const faults = (name: "lost" | "doubled") =>
    figure(name) > 0
      ? count(name, formatCount(figure(name)), "broken")
      : count(name, figure("checked") > 0 ? "0" : "–", "safe");
  return (
    <>
      <dl class="demo-counts">
        <div>
          <dt>{words.placed(placed)}</dt>
          <dd class="number" data-testid="strip-bets">
            {placed > 0 || reached.length > 0 ? formatCount(placed) : "–"}
          </dd>
        </div>
        {faults("lost")}
        {faults("doubled")}
        {count("paused", typeof pause === "number" ? `${formatCount(Math.round(pause))} ms` : "–", "pause")}
      </dl>
      <WhatWasChecked byCrowd={load.checked} byPage={check?.figures.value.checked} />
      <p class="visually-hidden" role="status">
        {typeof log.pause?.ms === "number" && words.newLeader(Math.round(log.pause.ms))}
      </p>
    </>
  );
}

/** @param byPage undefined where the page may not read everybody's bets */
function WhatWasChecked({ byCrowd, byPage }: { byCrowd: number; byPage: number | undefined }) {
  const words = strings.strip.checks;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="demo-ask" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <Icon name="info" />
        <span>{words.title}</span>
      </button>
      {isOpen && (
        <Dialog title={words.title} onClose={() => setOpen(false)}>
          <form method="dialog" class="form" data-testid="strip-checks">
            <p>{words.scope}</p>
            <p>
              <b>{words.byCrowd(formatCount(byCrowd))}</b> {words.howByCrowd}
            </p>
            {byPage !== undefined && (
              <p>
                <b>{words.byPage(formatCount(byPage))}</b> {words.howByPage(formatCount(BETS_MAX))}
              </p>
            )}
            <p>{words.pause}</p>
            <button type="submit" class="button">
              {words.close}
            </button>
          </form>
        </Dialog>
      )}
    </>
  );
}
