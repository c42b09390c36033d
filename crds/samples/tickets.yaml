# A replicated service with its program in the manifest. The README shows it.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: tickets}
spec:
  program:
    inline: |
      // A customer holds a seat for ten minutes, unless the seat is already held.
      program tickets;

      request hold(seat: string, customer: string) sharded by seat -> held, taken;
      reply held();
      reply taken(customer: string);

      service office survives 1 {
        table holds(seat: string, customer: string, end: int) key (seat) expires at end sharded by seat;

        holds{seat, customer, end: t + 600000} :+ hold{seat, customer}, !holds{seat}, now(t).
        held{}                                 :~ hold{seat}, !holds{seat}.
        taken{customer}                        :~ hold{seat}, holds{seat, customer}.
      }
  workload: {transport: Binary}
  goals: {maxPods: 8}
