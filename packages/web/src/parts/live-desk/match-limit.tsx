import type { ExposedFixture, Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { savedMeanwhile } from "../../input/edit.ts";
import { commands, notices } from "../../page/client.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { FigureInput } from "./figure-input.tsx";
import { announceRefusal } from "../staff/requests.ts";

/** The most that the house may lose on each market of a match. */
export function MatchLimit({
  fixture,
  markets,
}: {
  fixture: Fixture;
  markets: ExposedFixture["exposure"]["markets"];
}) {
  const read = Math.max(0, ...markets.map(({ marginMax }) => marginMax ?? 0));
  // The list of the desk is read again only after a bet.
  const [set, setSet] = useState<{ from: number; to: number } | null>(null);
  const limit = set?.from === read ? set.to : read;
  const send = async (marginMax: number, seen: number): Promise<void> => {
    const body = { marginMax, reason: words.limitReason, ifUnchanged: { marginMax: seen } };
    const answer = await commands.call("PUT /api/fixtures/:id/limit", { params: { id: fixture.id }, body });
    if (!answer.ok) {
      const { marginMax: now } = savedMeanwhile(answer.problem);
      if (typeof now === "number") setSet({ from: read, to: now });
      return announceRefusal(answer.problem);
    }
    setSet({ from: read, to: marginMax });
    notices.show("good", words.limitSet(fixture.name, formatMoney(marginMax)));
  };
  return (
    <div class="cap" data-name={words.columns.limit}>
      <FigureInput
        label={`${words.columns.limit}, ${fixture.name}`}
        column="limit"
        value={limit === 0 ? "" : editableMoney(limit).replace(/[.,]0+$/, "")}
        send={(text, seen) => {
          const amount = parseMoney(text);
          return amount === null ? undefined : send(amount, parseMoney(seen) ?? 0);
        }}
      />
    </div>
  );
}
