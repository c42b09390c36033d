package dev.dedalus.trace;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.trace.Derivation.SourceRule;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints a run as the JSON document that docs/write/testing.md#traces describes. */
public final class TraceJson {
  private static final int VERSION = 1;

  private final ExplainedRun run;
  private final JsonGenerator json;
  private final Map<SourceRule, Integer> rules = new LinkedHashMap<>();

  private TraceJson(ExplainedRun run, JsonGenerator json) {
    this.run = run;
    this.json = json;
  }

  /** Returns the document on one line. */
  public static String of(ExplainedRun run, TraceHeading heading) {
    StringWriter out = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
      new TraceJson(run, json).document(heading);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toString();
  }

  private interface Fields<T> {
    void write(T element) throws IOException;
  }

  private void document(TraceHeading heading) throws IOException {
    json.writeStartObject();
    json.writeNumberField("version", VERSION);
    json.writeStringField("test", heading.test());
    json.writeStringField("verdict", heading.failure().isEmpty() ? "ok" : "failed");
    json.writeStringField("reason", heading.failure().orElse(null));
    json.writeStringField("command", heading.command());
    strings("omissions", run.omissions());
    numbers("violations", run.violations());
    objects("nodes", run.placement().nodes(), this::node);
    objects("events", run.events(), this::event);
    objects("facts", run.derivations(), this::fact);
    objects("rules", rules.keySet(), this::rule);
    json.writeEndObject();
  }

  private void node(PhysicalNode node) throws IOException {
    json.writeStringField("name", run.name(node));
    json.writeStringField("logical", node.logical().toString());
  }

  private void event(ExplainedEvent event) throws IOException {
    TraceEvent recorded = event.entry().event();
    json.writeStringField("kind", kind(recorded));
    json.writeStringField("text", event.text());
    if (event.entry().millis().isPresent()) {
      json.writeNumberField("millis", event.entry().millis().getAsLong());
    }
    if (event.shard().isPresent()) {
      Shard shard = event.shard().get();
      numbers("shard", List.of(shard.index(), shard.count()));
    }
    switch (recorded) {
      case TraceEvent.Step step -> step(step, event);
      case TraceEvent.Note note -> values("nodes", note.nodes());
      case TraceEvent.Crash crash -> values("nodes", List.of(crash.node()));
      case TraceEvent.Loss loss -> values("nodes", List.of(loss.message().location()));
      case TraceEvent.Request _, TraceEvent.Violation _ -> {}
    }
    numbers("takes", event.takes());
    numbers("sends", event.sends());
  }

  private static String kind(TraceEvent event) {
    return switch (event) {
      case TraceEvent.Note _ -> "note";
      case TraceEvent.Request _ -> "request";
      case TraceEvent.Step step -> step.start().isPresent() ? "start" : "step";
      case TraceEvent.Loss _ -> "loss";
      case TraceEvent.Crash _ -> "crash";
      case TraceEvent.Violation _ -> "violation";
    };
  }

  private void step(TraceEvent.Step step, ExplainedEvent event) throws IOException {
    json.writeStringField("node", run.name(step.node()));
    json.writeBooleanField("failed", step.failed());
    values("to", step.sends().stream().map(Message::location).toList());
    if (step.ticks().isPresent()) {
      numbers("added", event.rows().added());
      numbers("removed", event.rows().removed());
      numbers("derived", event.rows().derived());
    }
  }

  private void fact(Derivation derivation) throws IOException {
    json.writeStringField("text", derivation.text());
    json.writeNumberField("event", derivation.event());
    json.writeStringField("origin", derivation.origin().name().toLowerCase(Locale.ROOT));
    if (derivation.rule().isPresent()) {
      rules.putIfAbsent(derivation.rule().get(), rules.size());
      json.writeObjectField("rule", rules.get(derivation.rule().get()));
    }
    numbers("from", derivation.premises());
    if (!derivation.conditions().isEmpty()) {
      strings("where", derivation.conditions());
    }
    if (derivation.omittedPremises() > 0) {
      json.writeNumberField("more", derivation.omittedPremises());
    }
  }

  private void rule(SourceRule rule) throws IOException {
    json.writeStringField("file", rule.line() == 0 ? null : rule.file());
    json.writeObjectField("line", rule.line() == 0 ? null : Integer.valueOf(rule.line()));
    json.writeStringField("text", rule.text());
  }

  private <T> void objects(String name, Collection<T> elements, Fields<T> fields)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (T element : elements) {
      json.writeStartObject();
      fields.write(element);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void values(String name, List<? extends Value> values) throws IOException {
    strings(name, values.stream().map(run.text()::of).toList());
  }

  private void strings(String name, List<String> strings) throws IOException {
    json.writeFieldName(name);
    json.writeArray(strings.toArray(String[]::new), 0, strings.size());
  }

  private void numbers(String name, Collection<Integer> numbers) throws IOException {
    json.writeFieldName(name);
    json.writeArray(numbers.stream().mapToInt(Integer::intValue).toArray(), 0, numbers.size());
  }
}
