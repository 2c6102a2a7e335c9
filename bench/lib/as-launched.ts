import { youngGenerationFlags } from "@quorumbook/system";

/** Gives a node or gateway that a benchmark starts by itself the young generation that the launcher would choose. */
export const AS_LAUNCHED = { NODE_OPTIONS: youngGenerationFlags("part", { env: {} }).join(" ") };
