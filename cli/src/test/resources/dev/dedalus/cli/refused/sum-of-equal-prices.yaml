apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: sum-of-equal-prices}
spec:
  program:
    inline: |
      program cart;
      request ask(id: int) -> total;
      reply total(id: int, cents: int);

      component till {
        fact ticket("A1", 40). fact ticket("A2", 40).
        total@c(id, sum(price)) :~ ask(c, id), ticket(seat, price).
      }
