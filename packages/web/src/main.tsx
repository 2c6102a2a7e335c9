import "./styles/base.css";
import "./styles/layout.css";
import "./styles/buttons.css";
import "./styles/cards.css";
import "./styles/scores.css";
import "./styles/outcomes.css";
import "./styles/slip.css";
import "./styles/notices.css";
import "./styles/tables.css";
import "./styles/dialogs.css";
import "./styles/forms.css";
import "./styles/pages.css";
import "./styles/match-day.css";
import "./styles/touch.css";
import "./styles/high-contrast.css";
import { render } from "preact";
import { loadLanguage } from "./language.ts";
import { surviveTranslation } from "./parts/frame/translated-page.ts";
import { start } from "./sync.ts";
import { App } from "./views/app.tsx";

const root = document.getElementById("app");
if (!root) throw new Error("the page has no #app element");
void start();
void draw(root);

async function draw(root: Element): Promise<void> {
  await loadLanguage();
  render(<App />, root);
  surviveTranslation(root, () => render(<App key="translated" />, root));
}
