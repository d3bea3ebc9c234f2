-- The free space lets an update stay in its page, so that it does not touch the index.
CREATE TABLE account (id integer PRIMARY KEY, cents bigint NOT NULL, sent bigint NOT NULL) WITH (fillfactor = 80);

-- It locks the higher id first. So there is no deadlock, and the hotter account is locked for the shorter time.
CREATE FUNCTION transfer(payer integer, payee integer, amount bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF payee > payer THEN
    UPDATE account SET cents = cents + amount WHERE id = payee;
  END IF;
  UPDATE account SET cents = cents - amount, sent = sent + 1 WHERE id = payer AND cents >= amount;
  IF NOT FOUND THEN
    RAISE 'overdrawn';
  END IF;
  IF payee < payer THEN
    UPDATE account SET cents = cents + amount WHERE id = payee;
  END IF;
END $$;
