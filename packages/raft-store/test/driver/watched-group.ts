// Three cores with their pulse watches, on virtual time, and with the tuning of a game node. No node ever fails.
import { coreTuning, resolveTuning } from "../../src/config.ts";
import type { Input } from "../../src/core/effects.ts";
import { type Random, seededRandom } from "../../src/core/random.ts";
import { PulseWatch } from "../../src/driver/members/pulse-watch.ts";
import { between, chance } from "../../src/simulator/cluster/chance.ts";
import { VirtualTime } from "../../src/simulator/cluster/virtual-time.ts";
import { nodeId, unixMillis } from "../../src/units.ts";
import { CoreGroup } from "../core/core-group.ts";

const IDS = ["a", "b", "c"];
const TUNING = resolveTuning({ tickMs: 20, heartbeatMs: 100, lostLeaderMs: 0 });
/** Linux sends a lost segment again after this time and a round trip. */
const RESEND_MS = 200;

export interface Network {
  readonly delayMs: number;
  readonly jitterMs: number;
  readonly loss?: number;
  /** Each node's link holds back all packets at random times. The lengths are distributed exponentially. */
  readonly stalls?: { readonly everyMs: number; readonly meanMs: number };
}

export interface Counts {
  alarms: number;
  /** New terms, and those of them whose candidate had lost its leader by an alarm. */
  terms: number;
  termsByAlarm: number;
}

export function electionsOn(network: Network, ms: number, seed: number, hasPulses = true): Counts {
  const time = new VirtualTime();
  const group = new CoreGroup({ ...coreTuning(TUNING), seed });
  const counts = { alarms: 0, terms: 0, termsByAlarm: 0 };
  // Each has its own numbers, so that a run without pulses meets the same stalls.
  const [ofStalls, ofMessages, ofPulses] = [1, 2, 3].map<Random>((part) => seededRandom(4 * seed + part));
  const stalledUntil = new Map(IDS.map((id) => [id, 0]));
  const busyUntil = new Map<string, number>();
  const watches = new Map<string, PulseWatch>();
  const alarmed = new Set<string>();
  let newestTerm = 1;

  const travelMs = (random: Random): number =>
    network.delayMs + between(random, -network.jitterMs, network.jitterMs);
  const pass = (from: string, to: string, arriveAt: number, arrive: () => void): void =>
    void time.after(arriveAt - time.now, () => {
      const until = Math.max(stalledUntil.get(from)!, stalledUntil.get(to)!);
      if (until > time.now) pass(from, to, until, arrive);
      else arrive();
    });

  function step(id: string, input: Input): void {
    group.step(id, input);
    group.persist(id);
    for (const event of group.node(id).events.splice(0)) {
      if (event.type === "LeaderChanged") watches.get(id)?.onLeader(event.leader);
      if (event.type === "LeaderChanged" && event.leader !== null) alarmed.delete(id);
      if (event.type !== "RoleChanged" || event.term <= newestTerm) continue;
      newestTerm = event.term;
      counts.terms += 1;
      if (alarmed.has(id)) counts.termsByAlarm += 1;
    }
    for (const { from, to, message } of group.mail.splice(0)) {
      let at = time.now + travelMs(ofMessages!);
      while (chance(ofMessages!, network.loss ?? 0)) at += RESEND_MS + 2 * network.delayMs;
      at = Math.max(at, busyUntil.get(from + to) ?? 0);
      busyUntil.set(from + to, at);
      pass(from, to, at, () => {
        watches.get(to)?.onMessage(nodeId(from));
        if (message.type === "PreVote") watches.get(to)?.onPreVote();
        step(to, { type: "message", from: nodeId(from), sender: undefined, message, now: unixMillis(1) });
      });
    }
  }

  function watchOf(id: string): PulseWatch {
    let next: { cancel(): void } | undefined;
    let sent = 0;
    const newest = new Map<string, number>();
    const sendPulses = (everyMs: number): void => {
      next?.cancel();
      next = time.after(everyMs, () => sendPulses(everyMs));
      const counter = ++sent;
      for (const to of IDS) {
        if (to === id || chance(ofPulses!, network.loss ?? 0)) continue;
        pass(id, to, time.now + travelMs(ofPulses!), () => {
          if (counter < (newest.get(to) ?? 0)) return;
          newest.set(to, counter);
          watches.get(to)?.onPulse(nodeId(id));
        });
      }
    };
    return new PulseWatch({
      nodeId: nodeId(id),
      runtime: {
        clock: { monotonicMs: () => time.now, wallMs: () => time.now },
        scheduler: { after: (delayMs, run) => time.after(delayMs, run), endOfTurn: (run) => run() },
        random: ofPulses!,
      },
      transport: { sendPulses },
      tuning: TUNING,
      onSilent: (leader) => {
        counts.alarms += 1;
        if (group.core(id).leader === leader) alarmed.add(id);
        step(id, { type: "gone", nodeId: leader, isSilent: true });
      },
    });
  }

  while (group.leader === undefined) group.run(1);
  for (const id of IDS) {
    if (hasPulses) watches.set(id, watchOf(id));
    const tick = (): void => {
      step(id, { type: "tick" });
      watches.get(id)?.tick();
      time.after(TUNING.tickMs, tick);
    };
    time.after(between(ofStalls!, 0, TUNING.tickMs), tick);
    const exponential = (meanMs: number): number => -meanMs * Math.log(1 - between(ofStalls!, 0, 1));
    const stallLater = ({ everyMs, meanMs }: NonNullable<Network["stalls"]>): void =>
      void time.after(exponential(everyMs), () => {
        stalledUntil.set(id, Math.max(stalledUntil.get(id)!, time.now + exponential(meanMs)));
        stallLater({ everyMs, meanMs });
      });
    if (network.stalls !== undefined) stallLater(network.stalls);
  }
  newestTerm = group.core(group.leader).status().term;
  while (time.now < ms) time.runNext();
  return counts;
}
