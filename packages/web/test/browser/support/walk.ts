// A visitor who opens every page that they can reach, presses every button there, and sends every dialog.
import { waitFor } from "@quorumbook/test-support";
import type { Page, Request } from "playwright-core";
import { PASSWORD, signIn } from "./browser.ts";

export interface Walk {
  /** The requests that were answered with `forbidden`, each with what was pressed before. */
  readonly forbidden: string[];
  /** Method and path of each write that was sent, with its numbers as `:id`. */
  readonly writes: Set<string>;
  /** The paths that links led to, and that said "Your account may not open this page". */
  readonly deadLinks: string[];
}

/** Several visitors load the page at once. */
const PATIENCE_MS = 120_000;
/** These would end the visitor's own session. */
const SPARED = /^Sign out/;
const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, ":id");

/**
 * A write to the book gets a parameter that no route knows. The node checks the role first and refuses the parameter
 * then, so the book stays as it is for the next button. Previews and auth-server's routes, whose handlers check more, go through.
 * A change of the site does not, because it reloads the page.
 */
export async function walk(
  page: Page,
  username: string,
  paths: readonly string[],
  followsLinks = true,
): Promise<Walk> {
  const found: Walk = { forbidden: [], writes: new Set(), deadLinks: [] };
  const open = new Set<Request>();
  let doing = "";
  await page.route(/\/api\/(?!auth\/(?!site))/, (route) => {
    const url = new URL(route.request().url());
    if (route.request().method() !== "GET" && !/preview|dryRun/.test(url.href))
      url.searchParams.set("unknown", "1");
    return route.fallback({ url: url.href });
  });
  // A real change of a user's access would shut out another visitor, so the request gets the stored values back.
  await page.route(/\/api\/auth\/users\/\d+$/, (route) =>
    route.request().method() === "PATCH"
      ? route.fallback({ postData: JSON.stringify(route.request().postDataJSON().ifUnchanged) })
      : route.fallback(),
  );
  page.on("request", (request) => {
    const { pathname } = new URL(request.url());
    open.add(request);
    if (request.method() !== "GET") found.writes.add(`${request.method()} ${withoutNumbers(pathname)}`);
  });
  page.on("requestfailed", (request) => open.delete(request));
  page.on("response", async (answer) => {
    const [request, after] = [answer.request(), doing];
    if (answer.status() === 403 && (await answer.text()).includes('"code":"forbidden"'))
      found.forbidden.push(`${request.method()} ${request.url()} after ${after}`);
    open.delete(request);
  });
  page.on("websocket", (socket) =>
    socket.on("framereceived", ({ payload }) => {
      if (payload.includes('"forbidden"')) found.forbidden.push(`${String(payload)} after ${doing}`);
    }),
  );
  const untilQuiet = async (): Promise<void> => {
    try {
      for (let calm = 0; calm < 2;) {
        // Each look costs the browser a frame, so there is none while a request is under way.
        await waitFor("the page's requests are answered", () => open.size === 0);
        calm = (await page.evaluate(isDrawn)) && open.size === 0 ? calm + 1 : 0;
      }
    } catch (cause) {
      throw new Error(`${username} lost the page after ${doing}`, { cause });
    }
  };

  page.setDefaultTimeout(PATIENCE_MS);
  await signIn(page, username, PASSWORD);
  await untilQuiet();
  const waiting = [...paths];
  const known = new Set(paths.map(withoutNumbers));
  for (const path of waiting) {
    doing = path;
    await visit(page, path);
    await untilQuiet();
    if (!paths.includes(path) && (await page.getByText("do not have access to this page").count()) > 0)
      found.deadLinks.push(path);
    const pressed: string[] = [];
    for (;;) {
      const { links, label } = await page.evaluate(pressNext, { pressed, spared: SPARED });
      for (const link of followsLinks ? links : []) {
        if (!known.has(withoutNumbers(link))) waiting.push(link);
        known.add(withoutNumbers(link));
      }
      if (label === undefined) break;
      pressed.push(label);
      doing = `"${label}" on ${path}`;
      await untilQuiet();
      // A dialog may ask a second time, after its preview.
      for (let step = 0; step < 2 && (await page.evaluate(sendDialog)); step++) await untilQuiet();
      await page.evaluate(() => document.querySelector<HTMLDialogElement>("dialog[open]")?.close());
    }
  }
  doing = "the search";
  await visit(page, "/admin");
  // The digits could be a receipt, a name or an account, so every kind of search is sent.
  for (const text of ["1234567890", "ann@example.com"]) {
    await page.getByLabel("Find anything").fill(text);
    await page.getByTestId("hits").locator("[role=status], [role=alert]").waitFor();
  }
  await untilQuiet();
  return found;
}

function visit(page: Page, path: string): Promise<void> {
  return page.evaluate((to) => {
    history.pushState(null, "", to);
    dispatchEvent(new PopStateEvent("popstate"));
  }, path);
}

/** Runs in the page. A screen that says it is loading may wait for the socket or compile its script, which no request shows. */
async function isDrawn(): Promise<boolean> {
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done, 15)));
  return ![...document.querySelectorAll("main p, #app > p")].some(
    (line) => line.textContent === "Loading…" && line.checkVisibility(),
  );
}

/** Runs in the page. It presses from the bottom up, so that a tab's content is done before the next tab replaces it. */
function pressNext({ pressed, spared }: { pressed: readonly string[]; spared: RegExp }) {
  const links = [...document.querySelectorAll<HTMLAnchorElement>("a[href^='/admin'], a[href='/cluster']")];
  const labelOf = (control: Element): string =>
    (control.getAttribute("aria-label") ?? control.textContent ?? "").replaceAll(/[\d.,]+/g, "#");
  const next = [
    ...document.querySelectorAll<HTMLElement>(
      "main :is(button:enabled, details:not([open]) > summary, .inbox-tools > input)",
    ),
  ].findLast(
    (control) =>
      control.checkVisibility() && !pressed.includes(labelOf(control)) && !spared.test(labelOf(control)),
  );
  const label = next && labelOf(next);
  next?.click();
  return { links: links.map(({ pathname }) => pathname), label };
}

/** Runs in the page. It fills in what the open dialog requires, and sends it. Returns false if there is nothing to send. */
function sendDialog(): boolean {
  const form = document.querySelector<HTMLFormElement>("dialog[open] form");
  if (form === null) return false;
  const trouble = form.querySelector(".trouble:not(:empty)");
  if (trouble !== null) {
    // A form that edits stored values sends nothing until one of them has changed.
    const field = form.querySelector<HTMLInputElement>("input[type=checkbox]") ?? form.querySelector("input");
    if (field === null || trouble.textContent !== "You have not changed anything.") return false;
    if (field.type === "checkbox") field.checked = !field.checked;
    else field.value = field.type === "datetime-local" ? "2030-01-01T12:00" : "2";
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
  for (const field of form.querySelectorAll<HTMLInputElement | HTMLSelectElement>(
    "input:required, textarea:required, select",
  )) {
    if (field.value !== "" || field.type === "file") continue;
    if (field instanceof HTMLSelectElement) field.selectedIndex = field.length - 1;
    else
      field.value =
        field.name === "user" ? "ann" : field.type === "datetime-local" ? "2030-01-01T12:00" : "2";
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
  form.requestSubmit();
  return true;
}
