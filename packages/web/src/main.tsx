import "./page/old-browsers.ts";
import "./styles/base.css";
import "./styles/header.css";
import "./styles/navigation.css";
import "./styles/layout.css";
import "./styles/side.css";
import "./styles/footer.css";
import "./styles/buttons.css";
import "./styles/cards.css";
import "./styles/scores.css";
import "./styles/outcomes.css";
import "./styles/slip.css";
import "./styles/notices.css";
import "./styles/match-day.css";
import "./styles/touch.css";
import "./styles/high-contrast.css";
import { render } from "preact";
import { preferences, rules, wait } from "./page/client.ts";
import { followDemonstration } from "./page/demonstration.ts";
import { loadLanguage } from "./page/language.ts";
import { followRights } from "./page/may.ts";
import { surviveTranslation } from "./parts/frame/translated-page.ts";
import { draft, followSite, site } from "./page/site.ts";
import { start } from "./sync/sync.ts";
import { App } from "./views/app.tsx";

const FIRST_DRAW_MS = 1_500;

const root = document.getElementById("app");
if (!root) throw new Error("the page has no #app element");
void start();
followRights();
followDemonstration();
void draw(root);

async function draw(root: Element): Promise<void> {
  // The header waits a moment for what it shows, or its links would move when that arrives.
  const hasRules = new Promise((resolve) => rules.subscribe((read) => read && resolve(read)));
  const patience = wait(FIRST_DRAW_MS);
  await Promise.race([followSite(), patience]);
  preferences.suggest("language", site.peek().language, !!draft.peek());
  await Promise.all([loadLanguage(), Promise.race([hasRules, patience])]);
  render(<App />, root);
  surviveTranslation(root, () => render(<App key="translated" />, root));
}
