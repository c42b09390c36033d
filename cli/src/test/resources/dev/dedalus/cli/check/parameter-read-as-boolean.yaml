apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: shipping}
spec:
  program:
    inline: |
      program shipping(country: string, zip: string);
      request ask(id: int) -> address;
      reply address(id: int, country: string, zip: string);
      component office { address@c(id, country, zip) :~ ask(c, id). }
  parameters: {country: no, zip: 5003}
