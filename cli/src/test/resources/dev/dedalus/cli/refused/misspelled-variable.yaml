apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: misspelled-variable}
spec:
  program:
    inline: |
      program names;
      request ask(id: int, name: string) -> free;
      reply free(id: int);

      component registry {
        fact used("root").
        free@c(id) :~ ask(c, id, name), !used(nmae).
      }
