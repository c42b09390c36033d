package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.CompiledRuleSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The rules of a large node, which forwards each call to the class of the right {@link RuleChunk}.
 */
final class ChunkedRuleSet extends CompiledRuleSet {

  private final CompiledRuleSet[] classes;

  /** For each store, the classes with incremental rules that read it. */
  private final CompiledRuleSet[][] readers;

  ChunkedRuleSet(
      List<RuleChunk> chunks, int stores, Function<RuleChunk, CompiledRuleSet> generator) {
    this.classes = chunks.stream().map(generator).toArray(CompiledRuleSet[]::new);
    this.readers = new CompiledRuleSet[stores][];
    for (int store = 0; store < stores; store++) {
      int read = store;
      readers[store] =
          IntStream.range(0, classes.length)
              .filter(i -> chunks.get(i).reads(read))
              .mapToObj(i -> classes[i])
              .toArray(CompiledRuleSet[]::new);
    }
  }

  @Override
  public CompiledRuleSet readersOf(int store) {
    return readers[store].length == 1 ? readers[store][0] : this;
  }

  @Override
  public void runIncremental(int store, int row, int sign) {
    for (CompiledRuleSet reader : readers[store]) {
      reader.runIncremental(store, row, sign);
    }
  }

  @Override
  public void runConstant(int rule) {
    classes[rule / RuleChunk.JOINS_MAX].runConstant(rule % RuleChunk.JOINS_MAX);
  }

  @Override
  public void runRecursive(int rule, int row) {
    classes[rule / RuleChunk.JOINS_MAX].runRecursive(rule % RuleChunk.JOINS_MAX, row);
  }

  @Override
  public void runCogroup(int plan) {
    classes[0].runCogroup(plan);
  }
}
