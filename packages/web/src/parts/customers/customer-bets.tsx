// A single in a customer's story.
import type { BetListing } from "@quorumbook/client";
import { commands, fixtures, offer } from "../../page/client.ts";
import { resultOf } from "../../matches/result.ts";
import { betSentence, cashOutSentence } from "../../betting/bet-sentence.ts";
import { shownOdds } from "../../betting/pool.ts";
import { singleReturn } from "../../betting/potential-return.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { formatTimeExact } from "../../text/time.ts";
import { strings } from "../../strings/staff.ts";
import { DrawLink } from "../../virtual/draw-link.tsx";
import { useScoreCorrections } from "../bets/use-score-corrections.ts";
import { Facts } from "../controls/facts.tsx";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { VoidBetButton } from "../house/void-bet-dialog.tsx";
import { May } from "../staff/may.tsx";
import { usePlacedOdds } from "../staff/placed-odds.ts";
import { Pending } from "../staff/trouble.tsx";
import { BetReceipt } from "./customer-receipts.tsx";
import { type Owner, ReadOut, StoryLine } from "./story-line.tsx";
import { VoidSaleButton } from "./void-sale-button.tsx";
import { Waiting } from "../staff/waiting.tsx";
import { useReading } from "../controls/use-reading.ts";

const EARLIER_ODDS_SHOWN = 3;
const words = strings.customers;

export function BetLine({ bet, owner, startsOpen }: { bet: BetListing; owner: Owner; startsOpen: boolean }) {
  const { id, status, grade = "" } = bet;
  const odds = usePlacedOdds(bet);
  const isWaiting = status === "open" && bet.gameStatus === "closed";
  const text = isWaiting ? words.awaitsResult : (strings.desk.grades[grade] ?? strings.betStatus[status]);
  return (
    <StoryLine
      title={bet.label}
      about={`${words.kinds.bet}${id} · ${bet.question}`}
      amount={words.stakeAt(formatMoney(bet.stake), odds)}
      at={bet.placedAt}
      badge={{ text, status }}
      startsOpen={startsOpen}
      testId={`customer-bet-${id}`}
    >
      <BetStory bet={bet} owner={owner} />
    </StoryLine>
  );
}

function BetStory({ bet, owner }: { bet: BetListing; owner: Owner }) {
  const { value: game, problem } = useAnswer(
    () => commands.game(bet.gameId),
    [bet.status, bet.grade, bet.status === "open" && owner.revision],
    ONCE,
  );
  const { value: now } = useAnswer(
    () => commands.call("GET /api/admin/bets/:id", { params: { id: bet.id }, query: {} }),
    [bet.status === "open" && owner.revision],
    ONCE,
  );
  const { value: history } = useAnswer(
    () => commands.call("GET /api/games/:id/odds-history", { params: { id: bet.gameId }, query: {} }),
    [],
    ONCE,
  );
  const scores = useScoreCorrections(bet);
  const fixtureId = bet.status === "lost" ? game?.fixtureId : undefined;
  useReading(async () => fixtureId === undefined || (await offer.readFixture(fixtureId)).ok, [fixtureId]);
  const fixture = fixtures.find(fixtureId ?? 0);
  if (!game) return <Pending problem={problem} />;
  const result = fixture && resultOf(fixture);
  const times = [
    [words.placed(bet.id), bet.placedAt],
    [strings.columns.start, game.startsAt],
    [words.closed, game.closedAt],
    [words.settled, game.settledAt],
  ] as const;
  const place = game.outcomes.findIndex(({ key }) => key === bet.outcome);
  const odds = shownOdds(game, game.outcomes[place]!);
  const earlier = (history?.items ?? [])
    .flatMap(({ index, at, odds: all }) => {
      const price = all[place];
      return index < bet.index && typeof price === "number" ? { at, price } : [];
    })
    .filter(({ price }, position, all) => price !== all[position + 1]?.price)
    .slice(-EARLIER_ODDS_SHOWN)
    .map(({ at, price }) => words.oddsAt(formatOdds(price, "decimal"), formatTimeExact(at)));
  const isOffered = game.status === "open" && typeof odds === "number";
  return (
    <>
      <ReadOut sentence={betSentence(bet, game, scores, result?.score && result.text)} />
      {now?.cashOut && <ReadOut sentence={cashOutSentence(now.cashOut, game)} />}
      <Facts
        testId="bet-times"
        facts={[
          ...times.flatMap(([name, at]) => (at === undefined ? [] : [[name, formatTimeExact(at)] as const])),
          ...(earlier.length > 0 && !game.pool ? [[words.earlierOdds, earlier.join("; ")] as const] : []),
          ...(bet.status === "open"
            ? [[words.couldPay, formatMoney(singleReturn(bet, game).amount)] as const]
            : []),
          [
            words.marketNow,
            words.oddsNow(strings.status[game.status], isOffered ? formatOdds(odds, "decimal") : undefined),
          ],
          [words.number, String(bet.id)],
          [words.logEntry, String(bet.index)],
        ]}
      />
      <BetReceipt bet={bet} />
      {game.category === "virtual" && <DrawLink gameId={game.id} />}
      <May call="POST /api/admin/bets/:id/void">
        <div class="button-row">
          <a class="button small" href={`/admin/games/${bet.gameId}`}>
            {words.toMarket}
          </a>
          <VoidBetButton bet={{ ...bet, userId: owner.userId }} onEnded={owner.onChange} />
          <Waiting about={`bets/${bet.id}`} />
          <VoidSaleButton of="bets" sold={bet} onDone={owner.onChange} />
        </div>
      </May>
    </>
  );
}
