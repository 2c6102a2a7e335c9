// The pages of docs/reference, which are made from the source.
import { commandsPage } from "./commands-page.ts";
import { conditionsPage } from "./conditions-page.ts";
import { accountRoutes, bookRoutes } from "./declared-routes.ts";
import { errorsPage } from "./errors-page.ts";
import { recordedExamples } from "./examples.ts";
import { paragraphs } from "./markdown.ts";
import { messageSections } from "./messages-page.ts";
import { openApiDocuments } from "./open-api.ts";
import { headerSection, routeSections } from "./route-pages.ts";
import { settingsPage } from "./settings-page.ts";
import { Shapes } from "./shapes.ts";

const GENERATED = "*`npm run docs:reference` generates this page from the source. Do not edit it.*";
const FIELDS = "A `?` marks a field that may be absent, and a time is a string in the form of RFC 3339.";
const EXAMPLES =
  "The examples were recorded from a running book. In them, `…` stands for a secret, or for the rest of a long text or list.";

/** Returns the text of each page, by its name in docs/reference. */
export async function referencePages(): Promise<Map<string, string>> {
  const [commands, { node, auth }] = await Promise.all([commandsPage(), openApiDocuments()]);
  const examples = recordedExamples();
  const shapes = new Shapes(node, "shapes.md");
  const accountShapes = new Shapes(auth, "account-shapes.md");
  const pages = {
    "routes.md": paragraphs([
      "# Routes of the book",
      "The game nodes serve these routes. [The guide for clients](../guides/clients.md) has the conventions that all share, and explains the [headers](#headers). [The errors](errors.md) have their own page. " +
        "Tokens come from the [routes of the accounts](account-routes.md). A key needs the scope, and its account the role. A dry run needs no approval.",
      `${FIELDS} ${EXAMPLES}`,
      routeSections(bookRoutes(), shapes, examples.routes),
      headerSection(node),
    ]),
    "account-routes.md": paragraphs([
      "# Routes of the accounts",
      "auth-server serves these routes. [Accounts](../security/accounts.md) explains roles, sessions and keys. " +
        "Bets and money are among the [routes of the book](routes.md).",
      `${FIELDS} ${EXAMPLES}`,
      routeSections(accountRoutes(), accountShapes, examples.routes),
    ]),
    "messages.md": paragraphs([
      "# Messages of the socket",
      "Each message at `/ws` is one JSON object, whose field `type` has the name below. [The guide](../guides/clients.md#follow-prices) shows how they follow each other.",
      `${FIELDS} ${EXAMPLES}`,
      messageSections(shapes, examples),
    ]),
    "shapes.md": shapes.page(
      "Shapes of the book",
      `The [routes of the book](routes.md) and the [messages](messages.md) use these shapes. They have the same names in \`/api/openapi.json\`. ${FIELDS}`,
    ),
    "account-shapes.md": accountShapes.page(
      "Shapes of the accounts",
      `The [routes of the accounts](account-routes.md) use these shapes. They have the same names in \`/api/auth/openapi.json\`. ${FIELDS}`,
    ),
    "commands.md": commands,
    "settings.md": settingsPage(),
    "conditions.md": conditionsPage(),
    "errors.md": errorsPage(),
  };
  return new Map(
    Object.entries(pages).map(([name, text]) => [
      name,
      `${text.replace("\n", `\n\n${GENERATED}\n`).trimEnd()}\n`,
    ]),
  );
}
