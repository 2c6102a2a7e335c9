// What a request would do, in the node's own words. Its author and its approver both read this.
import "../../styles/requests.css";
import {
  type Answer,
  type Approval,
  readApproval,
  type RouteAnswer,
  type RouteName,
} from "@quorumbook/client";
import { formText } from "../../input/form-text.ts";
import { commands } from "../../page/client.ts";
import { isRoom } from "../../page/site.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { parseMoney } from "../../text/money.ts";
import { CustomerLink } from "./links.tsx";
import { usePreview } from "./use-preview.ts";

export type Summary = RouteAnswer<"POST /api/admin/approvals/preview">;
export type Asked = Pick<Approval, "method" | "path" | "body">;

/** A request that a form is about to make: the id in its path, and its body. */
export interface Draft {
  readonly id?: number | string;
  readonly body: object;
  /** The body gets the `userId` of this customer. */
  readonly userName?: string;
}

/** Stands in for a reason or a reference that is still being typed. A summary does not depend on it. */
export const ANY_REASON = "…";

/** The draft of a form with an amount and a reason. */
export function amountDraft(
  form: FormData,
  draftOf = (amount: number): Draft => ({ body: { amount } }),
): Draft | null {
  const amount = parseMoney(formText(form, "amount"));
  if (amount === null) return null;
  const draft = draftOf(amount);
  return { ...draft, body: { ...draft.body, reason: ANY_REASON } };
}

export function readSummary({ method, path, body }: Asked, isDraft = false) {
  return commands.call("POST /api/admin/approvals/preview", {
    query: {},
    body: { method, path, body, isDraft },
  });
}

/** @param link where the subject leads */
export function SummaryView({ of: summary, link }: { of: Summary; link?: string | undefined }) {
  const { title, subject, values, notes, warnings } = summary;
  // Outside its console, a room's staff screens are on the projector, which must not show a removed nickname again.
  const customers = isRoom.value && !location.pathname.startsWith("/admin") ? [] : summary.customers;
  return (
    <div class="summary" data-testid="summary">
      <h2>
        {title}
        {subject !== undefined && <span>: {link ? <a href={link}>{subject}</a> : subject}</span>}
      </h2>
      <dl>
        {values
          .filter(({ after }) => after !== ANY_REASON)
          .map(({ name, before, after }, place) => (
            <div key={place}>
              <dt>{name}</dt>
              <dd>
                {before !== undefined && `${words.changeFrom(before)} `}
                <b>{after}</b>
              </dd>
            </div>
          ))}
      </dl>
      <p>{notes.join(" ")}</p>
      <ul>
        {customers.map(({ userId, text }) => (
          <li key={userId}>
            <CustomerLink userId={userId} />: {text}
          </li>
        ))}
      </ul>
      {warnings.map((warning) => (
        <p key={warning} class="caution">
          {warning}
        </p>
      ))}
    </div>
  );
}

/** Shows nothing while the input is incomplete or wrong, because its form says that. */
export function DraftSummary({ route, draft }: { route: RouteName; draft: Draft | null }) {
  const { value } = usePreview(`${route} ${JSON.stringify(draft)}`, draft && (() => readDraft(route, draft)));
  return value && <SummaryView of={value} />;
}

async function readDraft(
  route: RouteName,
  { id = "", body, userName }: Draft,
): Promise<Answer<Summary | null>> {
  const [method, pattern = ""] = route.split(" ");
  const user = userName === undefined ? undefined : await commands.userNamed(userName);
  if (user && (!user.ok || user.value === null)) return user as Answer<null>;
  const path = pattern.replace(":id", encodeURIComponent(id));
  return await readSummary(
    {
      method,
      path,
      body: { ...body, ...(user && { userId: user.value?.id }) },
    } as Asked,
    true,
  );
}

/** For a form that has only learnt from its refusal that it needs approval. */
export function FiledSummary({ approval }: { approval: unknown }) {
  const asked = typeof approval === "string" ? readApproval(approval) : null;
  const { value } = usePreview(approval, asked && !asked.lacksBody ? () => readSummary(asked) : null);
  return value && <SummaryView of={value} />;
}
