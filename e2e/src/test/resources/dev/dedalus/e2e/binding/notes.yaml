# A service with every default for access.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: notes}
spec:
  program:
    inline: |
      program notes(motto: string);

      request note(name: string, text: string) -> noted, known;
      reply noted(motto: string);
      reply known(text: string);

      service desk survives 1 {
        table notes(name: string, text: string) key (name);

        notes{name, text} :+ note{name, text}, !notes{name}.
        noted{motto: motto} :~ note{name}, !notes{name}.
        known{text} :~ note{name}, notes{name, text}.
      }
  parameters: {motto: classified-parameter}
  goals: {maxPods: 4}
