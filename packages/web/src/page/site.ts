// The owner's name, logo and colour. The browser keeps them, so that the next visit is drawn in them at once.
import { computed, effect, signal } from "@preact/signals";
import type { Site } from "@quorumbook/client";
import { browserStorage, followRounds, http, keepReading, preferences, rules } from "./client.ts";
import { isSimulated } from "./demonstration.ts";
import { ownerStyle } from "../colours/owner-colours.ts";

const stored = browserStorage.list<Site>("quorumbook.site");

export const STANDARD_COLOUR = "#0b6b50";

const STANDARD: Site = {
  name: "Quorumbook",
  showNames: false,
  logo: null,
  colour: null,
  brandColour: null,
  language: null,
  oddsFormat: null,
  featured: [],
  pages: [],
  notice: null,
  payText: null,
  termsUrl: null,
  helpUrl: null,
  ageMin: null,
  registration: "open",
  mail: false,
  oidc: null,
};

export interface OwnPage {
  readonly slug: string;
  readonly title: string;
  readonly text: string;
}

/** What an admin has typed and not yet saved. It never leaves their browser. */
export type Draft = Pick<
  Site,
  "name" | "logo" | "brandColour" | "notice" | "language" | "oddsFormat" | "featured"
> & { pages: OwnPage[] };

export const PREVIEW_ADDRESS = "/matches?preview";
export const storedDraft = browserStorage.list<Draft>("quorumbook.site-draft");
/** Only a tab that was opened as the preview has a draft. */
export const draft = signal(location.href.endsWith(PREVIEW_ADDRESS) ? storedDraft.load()[0] : undefined);

const published = signal(stored.load()[0]);

export const site = computed((): Site => ({ ...STANDARD, ...published.value, ...draft.value }));

/** Only a cashier moves real money. Under `self`, every customer can credit themselves any amount, in any currency. */
export const isPlayMoney = computed(
  () => isSimulated.value || (rules.value !== null && rules.value.payments !== "cashier"),
);

/** Only such a book gets moving odds by default, and lets the house draw a winner. */
export const neverHadCashier = computed(
  () => rules.value !== null && rules.value.payments !== "cashier" && rules.value.hadCashier !== true,
);

/** The book of a plain start, in which customers give themselves play money. */
export const isPlainBook = computed(() => neverHadCashier.value && rules.value?.payments !== "none");

export const isRoom = computed(() => site.value.room === true);

/** Reads the site, and dresses the page in its colour from here on. */
export async function followSite(): Promise<void> {
  effect(() => wear(site.value.brandColour));
  site.subscribe(({ oddsFormat }) => preferences.suggest("oddsFormat", oddsFormat, !!draft.peek()));
  followRounds(readSite);
  if (!(await readSite())) keepReading(readSite);
}

async function readSite(): Promise<boolean> {
  const answer = await http.get<Site>("/api/auth/site");
  if (answer.ok) takeSite(answer.value);
  return answer.ok;
}

export function takeSite(answer: Site): void {
  if (JSON.stringify(answer) === JSON.stringify(published.peek())) return;
  published.value = answer;
  stored.save([answer]);
}

function wear(colour: string | null): void {
  for (const [name, value] of Object.entries(ownerStyle(colour ?? STANDARD_COLOUR)))
    document.documentElement.style.setProperty(name, colour && value);
  if (colour)
    for (const meta of document.querySelectorAll("meta[name=theme-color]"))
      meta.setAttribute("content", colour);
}

/** Unless the owner names another, help comes from a service that gives free advice in many languages. */
export const helpUrl = computed(() => site.value.helpUrl ?? "https://www.gamblingtherapy.org/");
