// The owner's name, logo and colour. The browser keeps them, so that the next visit is drawn in them at once.
import { computed, signal } from "@preact/signals";
import type { Site } from "@quorumbook/client";
import { browserStorage, http, rules } from "./client.ts";
import { isSimulated } from "./demonstration.ts";
import { ownerColours } from "./colours/owner-colours.ts";

const stored = browserStorage.list<Site>("quorumbook.site");

const STANDARD: Site = {
  name: "Quorumbook",
  showNames: false,
  logo: null,
  colour: null,
  notice: null,
  payText: null,
  termsUrl: null,
  helpUrl: null,
  ageMin: null,
  registration: "open",
  mail: false,
  oidc: null,
};

export const site = signal<Site>({ ...STANDARD, ...stored.load()[0] });

/** Only a cashier moves real money. Under `self`, every customer can credit themselves any amount, in any currency. */
export const isPlayMoney = computed(
  () => isSimulated.value || (rules.value !== null && rules.value.payments !== "cashier"),
);

/** Reads the site, and dresses the page in its colour from here on. */
export async function followSite(): Promise<void> {
  site.subscribe((now) => {
    stored.save([now]);
    wear(now.colour);
  });
  const answer = await http.get<Site>("/api/auth/site");
  if (answer.ok) site.value = answer.value;
}

function wear(colour: string | null): void {
  const { style } = document.documentElement;
  const tokens = ownerColours(colour ?? "#0b6b50");
  for (const [name, value] of Object.entries(tokens))
    style.setProperty(name, colour && `rgb(${value.join(" ")})`);
  const band = `rgb(${tokens["--owner-band"]?.join(" ")})`;
  if (colour)
    for (const meta of document.querySelectorAll("meta[name=theme-color]"))
      meta.setAttribute("content", band);
}
