\set shop random(1, :keys)
\set item random(1, :keys)
select count from stock where shop = :shop and item = :item;
