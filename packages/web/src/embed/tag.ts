// The tag for other sites. Its script shows a question in its own place, and defines an element for pages that draw themselves.
import type { TokenSupplier } from "@quorumbook/client";
import { effect, signal } from "@preact/signals";
import type { Betting } from "./betting.ts";
import { element, html } from "./dom.ts";
import { followQuestion } from "./follow-question.ts";
import { showQuestion } from "./show-question.ts";
import styles from "./tag.css?url";
import { wordsFor } from "./words.ts";

const NAME = "quorumbook-question";
/** An address must not name the token function, because anybody can send a link. */
const IN_ADDRESS = ["question", "ref", "competition", "color", "lang"];

class QuestionElement extends HTMLElement {
  static readonly observedAttributes = ["data-question", "data-ref", "data-competition"];
  readonly #root = this.attachShadow({ mode: "open" });
  readonly #betting = signal<Betting | undefined>(undefined);
  #token: TokenSupplier | undefined;
  #stop: (() => void) | undefined;

  constructor() {
    super();
    // A page may have set the property before this class was defined.
    if (!Object.hasOwn(this, "token")) return;
    const { token } = this;
    Reflect.deleteProperty(this, "token");
    this.token = token;
  }

  /** Set it again when the site's user changes. All tags of a page bet for the same user. */
  get token(): TokenSupplier | undefined {
    return this.#token;
  }

  set token(supply: TokenSupplier | undefined) {
    this.#token = supply;
    void import("./betting.ts").then(({ bettingWith }) => (this.#betting.value = bettingWith(supply)));
  }

  connectedCallback(): void {
    const { color, lang = this.closest("[lang]")?.getAttribute("lang") ?? "en", token } = this.dataset;
    if (color) this.style.setProperty("--quorumbook-color", color);
    if (token && !this.#token) this.token = globalFunction(token);
    const question = followQuestion(this.dataset);
    const words = wordsFor(lang);
    const picked = signal<string | undefined>(undefined);
    const [board, slip] = [element("div"), element("div")];
    const link = element("link", { rel: "stylesheet", href: styles, crossOrigin: "anonymous" });
    const card = html("section", "card", board, slip);
    card.hidden = true;
    link.onload = link.onerror = () => (card.hidden = false);
    this.#root.replaceChildren(link, card);
    const canBet = (): boolean => this.#betting.value?.userId.value != null;
    const stops = [
      question.stop,
      showQuestion(board, { question, words, picked, canBet }),
      effect(() => this.#betting.value?.showSlip(slip, { question, words, picked })),
    ];
    this.#stop = () => stops.forEach((stop) => stop());
  }

  disconnectedCallback(): void {
    this.#stop?.();
    this.#stop = undefined;
  }

  attributeChangedCallback(): void {
    if (this.#stop === undefined) return;
    this.disconnectedCallback();
    this.connectedCallback();
  }
}

const globalFunctions = new Map<string, TokenSupplier>();

/** The page may define the function after the tag has begun. */
function globalFunction(name: string): TokenSupplier {
  const supply = globalFunctions.get(name) ?? (() => (Reflect.get(window, name) as TokenSupplier)());
  globalFunctions.set(name, supply);
  return supply;
}

if (customElements.get(NAME) === undefined) customElements.define(NAME, QuestionElement);

// A module runs once, however many tags name it, so it looks for all of them.
for (const script of document.querySelectorAll<HTMLScriptElement>('script[src$="tag.js"]')) {
  const { fromAddress, ...options } = script.dataset;
  const search = new URLSearchParams(fromAddress === undefined ? "" : location.search);
  for (const [name, value] of search) if (IN_ADDRESS.includes(name)) options[name] = value;
  const isOwn = new URL(script.src).origin === new URL(import.meta.url).origin;
  if (!isOwn || (options["question"] ?? options["ref"] ?? options["competition"]) === undefined) continue;
  const question = document.createElement(NAME);
  Object.assign(question.dataset, options);
  script.after(question);
}
