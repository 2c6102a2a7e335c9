-- The list of changes as it came, and views that read the book from it.

CREATE TABLE IF NOT EXISTS changes (
  number    bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  id        text NOT NULL UNIQUE,
  item      jsonb NOT NULL,
  log_index bigint GENERATED ALWAYS AS ((item->'index')::bigint) STORED,
  type      text   GENERATED ALWAYS AS (item->>'type') STORED,
  user_id   text   GENERATED ALWAYS AS (item#>>'{money,userId}') STORED,
  amount    bigint GENERATED ALWAYS AS ((item#>'{money,amount}')::bigint) STORED,
  opens     bigint GENERATED ALWAYS AS ((item#>'{money,openStakeChange}')::bigint) STORED,
  bet_id    bigint GENERATED ALWAYS AS ((item#>'{bet,id}')::bigint) STORED
);

CREATE OR REPLACE VIEW balances AS
SELECT DISTINCT ON (user_id) user_id, (item#>'{money,balance}')::bigint AS balance
FROM changes WHERE user_id IS NOT NULL ORDER BY user_id, number DESC;

CREATE OR REPLACE VIEW bets AS
SELECT bet_id, min(user_id) AS user_id,
       min((item#>'{bet,gameId}')::bigint) AS game_id,
       -sum(amount) FILTER (WHERE type = 'betPlaced') AS stake,
       coalesce(sum(amount) FILTER (WHERE type <> 'betPlaced'), 0) AS payout,
       (array_agg(item#>>'{bet,status}' ORDER BY number DESC) FILTER (WHERE item->'bet' ? 'status'))[1] AS status
FROM changes WHERE bet_id IS NOT NULL GROUP BY bet_id;

-- A stake is not won while it is open, so each item counts with what it adds to the open stake.
CREATE OR REPLACE VIEW house_results AS
SELECT user_id, (item->>'at')::timestamptz AS at, -(amount + opens) AS won
FROM changes WHERE item ?| array['bet', 'multiple'];
