// The pricing strategies by name. A new one needs its own file and a line here.

import type { PricingStrategyName } from "../base/values.ts";
import { cpmm } from "./cpmm.ts";
import { lmsr } from "./lmsr.ts";
import { quoted } from "./quoted.ts";
import { ratioPost } from "./ratio-post.ts";
import { ratioPre } from "./ratio-pre.ts";
import type { PricingStrategy } from "./strategy.ts";
import { tote } from "./tote.ts";

/** This is a switch, not a table, so that the default strategy costs one comparison of an interned text. */
export function strategyNamed(name: PricingStrategyName): PricingStrategy {
  switch (name) {
    case "ratio/pre":
      return ratioPre;
    case "ratio/post":
      return ratioPost;
    case "cpmm":
      return cpmm;
    case "lmsr":
      return lmsr;
    case "tote":
      return tote;
    case "quoted":
      return quoted;
    default:
      return name satisfies never;
  }
}
