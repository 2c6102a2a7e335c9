import { commands } from "../../client.ts";
import { cashier as words } from "../../strings/cashier.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { userName } from "../staff/links.tsx";

/** Decides on a customer who waits to be verified. */
export function VerifyActions({ userId, onDone }: { userId: string; onDone: () => void }) {
  const button = (action: string, verified: boolean) => (
    <ActionButton
      text={action}
      title={`${action}: ${userName(userId)}`}
      action={action}
      hint={verified ? words.waiting.verifyHint : words.waiting.declineHint}
      send={({ reason, key }) => commands.setCustomerTerms(userId, { verified }, reason, key)}
      onDone={onDone}
    />
  );
  return (
    <span class="button-row">
      {button(words.waiting.verify, true)}
      {button(words.waiting.decline, false)}
    </span>
  );
}
