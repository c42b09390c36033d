\set shop random(1, :keys)
\set item random(1, :keys)
\set customer random(1, 100)
select sell(:shop, :item, :customer, 1);
