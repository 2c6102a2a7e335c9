import "../../styles/reviews.css";
import type { Answer, RouteAnswer } from "@quorumbook/client";
import type { ComponentChild } from "preact";
import { commands } from "../../page/client.ts";
import { reviews as words } from "../../strings/reviews.ts";
import { formatMoney } from "../../text/money.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { CustomerLink } from "../staff/links.tsx";
import { Figures } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { MatchEvidence } from "./match-evidence.tsx";

type Review = RouteAnswer<"GET /api/admin/reviews/:id">;

/** One withdrawal with where its profit came from. @param actions they appear only together with that evidence */
export function ReviewCard({ paymentId, actions }: { paymentId: number; actions?: ComponentChild }) {
  const { value: review, problem } = useAnswer(() => readInTurn(paymentId), [paymentId], ONCE);
  if (!review) return <Pending problem={problem} />;
  const { payment, cause, isSent, isComplete, unlisted, matches } = review;
  const figures = (["profit", "earlier", "won", "spent", "given"] as const).filter(
    (name) => review[name] !== 0,
  );
  const [deed, sent] =
    payment.kind === "chargeback" ? [words.chargesBack, words.chargeback] : [words.withdraws, words.sent];
  return (
    <article class="review stack" data-testid="review">
      <h2>
        <CustomerLink userId={payment.userId} /> {deed(formatMoney(payment.amount))}
      </h2>
      <p class={isSent ? "caution" : "quiet"}>{isSent ? sent : words.causes[cause]}</p>
      <Figures figures={figures.map((name) => [words.figures[name], formatMoney(review[name])])} />
      {!isComplete && <p class="caution">{words.incomplete}</p>}
      <div>
        {matches.map((match, place) => (
          <MatchEvidence key={place} match={match} isOpen={place === 0} />
        ))}
      </div>
      {unlisted > 0 && <p class="quiet">{words.unlisted(formatMoney(unlisted))}</p>}
      {actions}
    </article>
  );
}

let lastRead: Promise<unknown> = Promise.resolve();

/** A node works out one review at a time, and lets only a few wait. */
function readInTurn(id: number): Promise<Answer<Review>> {
  const answer = lastRead.then(() =>
    commands.call("GET /api/admin/reviews/:id", { params: { id }, query: {} }),
  );
  lastRead = answer;
  return answer;
}
