// PUT /api/admin/rules. The book holds a change to its kind from version 9 on, and until then this node does.
import type { RulesChange, RulesView } from "@quorumbook/betting-core";
import { changeOfKind, isRetry, SINCE, withFigures } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import type { Call } from "../../http/serve.ts";
import type { SiteServices } from "../../services/site-services.ts";

const NO_GUARDS = { secondPerson: [], staffPasskeys: false };

export async function setRules(
  services: SiteServices,
  call: Call,
  named: RulesChange,
  { reason, bankroll }: { readonly reason: string; readonly bankroll: number | undefined },
): Promise<RulesView> {
  const { machine, gateway, cashierGuards = NO_GUARDS } = services;
  await gateway.barrier(call.deadline);
  const { book } = machine;
  const fields = { ...withFigures(named, book.rules().currency), reason };
  if (book.version >= SINCE.kinds) {
    const kind = { ...cashierGuards, ...(bankroll !== undefined && { bankroll }) };
    const { rules } = await call.submit("setRules", { ...fields, kind });
    if (named.payments === "cashier") await services.reportToAccounts();
    return rules;
  }
  if (!isRetry(book, { type: "setRules", ...call.asker, ...fields })) {
    const { fault, isFirstCashier } = changeOfKind(book, named, bankroll);
    if (fault !== undefined) throw invalidField(`/${fault.path}`, fault.message);
    if (isFirstCashier)
      throw invalidField(
        "/payments",
        'can become "cashier" once the book has upgraded itself. To do that now, and give up going back, run quorumbook raise-version',
      );
  }
  return (await call.submit("setRules", fields)).rules;
}
