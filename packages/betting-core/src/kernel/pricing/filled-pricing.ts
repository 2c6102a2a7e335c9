// Fills in what a pricing leaves out.

import { present } from "../base/present.ts";
import { type MinorUnits, trusted } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";

/** Fields come in a fixed order, because snapshots and digests hold them as JSON. */
export function filledPricing(asked: Partial<Pricing>, defaults: Pricing): Pricing {
  const strategy = asked.strategy ?? (asked.odds === undefined ? defaults.strategy : "quoted");
  const isQuoted = strategy === "quoted";
  return {
    strategy,
    virtualStake: asked.virtualStake ?? (isQuoted ? trusted(0) : defaults.virtualStake),
    commissionBp: asked.commissionBp ?? (isQuoted ? 0 : defaults.commissionBp),
    margin: asked.margin ?? trusted(Math.min(defaults.margin, asked.marginMax ?? Number.POSITIVE_INFINITY)),
    tick: asked.tick ?? defaults.tick,
    ...present("prior", asked.prior?.slice()),
    ...present("odds", asked.odds?.slice()),
    ...present("pushBp", asked.pushBp),
    ...present("stakeMin", asked.stakeMin ?? defaults.stakeMin),
    ...present("marginMax", asked.marginMax),
  };
}

/** A pricing that names neither `margin` nor `marginMax` gets this `marginMax`. One that names only a margin keeps that. */
export function withLimit(asked: Partial<Pricing>, marginMax: MinorUnits | undefined): Partial<Pricing> {
  return (asked.margin ?? asked.marginMax) === undefined
    ? { ...asked, ...present("marginMax", marginMax) }
    : asked;
}
