import { commands, rules } from "../../page/client.ts";
import { cashier as words } from "../../strings/cashier.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { May } from "../staff/may.tsx";

/** Whether the operator has checked who a customer is. It shows nothing in a book that does not ask for that. */
export function Verified({
  userId,
  isVerified,
  onChange,
}: {
  userId: string;
  isVerified: boolean;
  onChange: () => void;
}) {
  if (rules.value?.verifiedOnly !== true) return null;
  const action = isVerified ? words.unverify : words.verify;
  return (
    <div class="spread wraps" data-testid="verified">
      <span>
        {words.verified}: {isVerified ? words.isVerified : words.notVerified}
      </span>
      <May call="PUT /api/admin/users/:id/terms">
        <ActionButton
          title={action}
          action={action}
          send={({ reason }) => commands.setCustomerTerms(userId, { verified: !isVerified }, reason)}
          onDone={onChange}
        />
      </May>
    </div>
  );
}
