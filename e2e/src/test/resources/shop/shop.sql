create table stock(shop int, item int, count bigint, primary key (shop, item)) with (fillfactor = 70);
create table totals(shop int, customer int, count bigint, primary key (shop, customer)) with (fillfactor = 70);
insert into stock select s, i, 1000000000 from generate_series(1, 100) s, generate_series(1, 100) i;
create function sell(s int, i int, w int, n int) returns bigint language plpgsql as $$
declare remaining bigint;
begin
  update stock set count = count - n where shop = s and item = i and count >= n returning count into remaining;
  if found then
    insert into totals values (s, w, n) on conflict (shop, customer) do update set count = totals.count + n;
  end if;
  return remaining;
end $$;
analyze;
