// The texts that the first load needs. Its files import them from here; all other files import `../strings.ts`.
import { frame } from "./frame.ts";
import { matchDay } from "./match-day.ts";

/** Another language replaces them, and adds all others, before anything is drawn. */
export const strings = { ...frame, ...matchDay };
