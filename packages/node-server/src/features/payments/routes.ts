// The handlers of the routes in `contract.ts`.
import { amount, type UserId } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { App } from "../../http/app.ts";
import { pageAnswer, pageQuery } from "../../http/paging.ts";
import { refused } from "../../http/route-steps.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { customerToChange } from "../customers/routes.ts";
import { bookedAnswer, cashierPaymentAnswer, ownPaymentAnswer } from "./answers.ts";
import { PAYMENT_ROUTES } from "./contract.ts";

export function paymentRoutes(app: App, services: Services): void {
  const { machine } = services;
  serve(app, services, PAYMENT_ROUTES, {
    "GET /api/payments": ({ query }, { actor }) =>
      pageAnswer(machine.book.payments({ userId: actor, ...pageQuery(query) }), ownPaymentAnswer),
    "GET /api/payments/:id"({ params: { id } }, { actor }) {
      const payment = machine.book.payment(id);
      if (payment?.userId !== actor) throw refused({ code: "payment_not_found", paymentId: id });
      return ownPaymentAnswer(payment);
    },
    "POST /api/payments/:id/cancel": async ({ params }, { submit }) =>
      bookedAnswer(await submit("cancelPayment", { paymentId: params.id })),
    "GET /api/admin/payments"({ query: { state, kind, userId, ...page } }) {
      const filter = {
        ...(state && { state }),
        ...(kind && { kind }),
        ...(userId && { userId: userId as UserId }),
      };
      return pageAnswer(machine.book.payments({ ...filter, ...pageQuery(page) }), cashierPaymentAnswer);
    },
    "GET /api/admin/payments/:id"({ params: { id } }) {
      const payment = machine.book.payment(id);
      if (payment === undefined) throw refused({ code: "payment_not_found", paymentId: id });
      return cashierPaymentAnswer(payment);
    },
    async "POST /api/admin/payments"({ body }, { submit, deadline }) {
      const userId = body.userId as UserId;
      const entered = submit("enterPayment", { ...body, userId, amount: amount(body.amount) });
      // The book tests the reference before the customer. An unknown one then gets the answer of the other routes.
      const booked = await entered.catch(async (error: unknown) => {
        if (error instanceof ProblemError && error.refusal.code === "invalid_request")
          await customerToChange(services, userId, deadline);
        throw error;
      });
      return bookedAnswer(booked, cashierPaymentAnswer);
    },
    async "POST /api/admin/payments/:id/confirm"(
      { params, body: { reference, amount: arrived } },
      { submit },
    ) {
      const fields = {
        paymentId: params.id,
        reference,
        ...(arrived !== undefined && { amount: amount(arrived) }),
      };
      return bookedAnswer(await submit("confirmPayment", fields), cashierPaymentAnswer);
    },
    "POST /api/admin/payments/:id/fail": async ({ params, body }, { submit }) =>
      bookedAnswer(await submit("failPayment", { paymentId: params.id, ...body }), cashierPaymentAnswer),
  });
}
