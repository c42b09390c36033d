apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: equal-credits}
spec:
  program:
    inline: |
      // allow DED-0904: sellers are kept
      // allow DED-0901: only queries read `earned`
      program market;
      request pick(user: int, item: int, seller: int, cents: int) sharded by user -> done;
      request checkout(user: int) sharded by user -> done;
      reply done();
      channel credit(seller: int, cents: int) sharded by seller;

      service shop {
        table cart(user: int, item: int, seller: int, cents: int) key (user, item) sharded by user;
        table earned(seller: int, cents: int) key (seller) sharded by seller;

        cart{user, item, seller, cents} :+ pick{user, item, seller, cents}.
        done{} :~ pick{}.
        credit{seller, cents} :~ checkout{user}, cart{user, seller, cents}.
        delete cart{user} :+ checkout{user}.
        done{} :~ checkout{}.
        earned{seller, cents: m + cents} :+ credit{seller, cents}, earned{seller, cents: m else 0}.
      }
