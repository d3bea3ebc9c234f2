-- The same payment in PostgreSQL: one transaction, and one round trip.
CREATE TABLE account (id text PRIMARY KEY, spent bigint NOT NULL, lines bigint NOT NULL);
CREATE TABLE merchant (id text PRIMARY KEY, cents bigint NOT NULL);
CREATE TABLE ledger (account text, line bigint, merchant text, cents bigint, note text, PRIMARY KEY (account, line));
CREATE TABLE answer (account text, key text, result bigint, at timestamptz DEFAULT now(), PRIMARY KEY (account, key));
CREATE INDEX ON answer (at); -- to remove expired keys

CREATE FUNCTION pay(payer text, idempotency_key text, payee text, amount bigint, remark text) RETURNS bigint
LANGUAGE plpgsql AS $$
DECLARE
  total bigint;
  last_line bigint;
BEGIN
  SELECT result INTO total FROM answer WHERE account = payer AND key = idempotency_key;
  IF NOT FOUND THEN
    INSERT INTO account VALUES (payer, amount, 1)
      ON CONFLICT (id) DO UPDATE SET spent = account.spent + amount, lines = account.lines + 1
      RETURNING spent, lines INTO total, last_line;
    INSERT INTO ledger VALUES (payer, last_line, payee, amount, remark);
    INSERT INTO answer VALUES (payer, idempotency_key, total);
    INSERT INTO merchant VALUES (payee, amount) ON CONFLICT (id) DO UPDATE SET cents = merchant.cents + amount;
  END IF;
  RETURN total;
END $$;
