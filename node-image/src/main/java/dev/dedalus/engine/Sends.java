package dev.dedalus.engine;

/** Messages that follow from single ticks: of equal ones of a step one leaves. */
final class Sends implements Head {
  final Table table;
  private final int number;
  private final boolean toClients;
  private final Outgoing outgoing;
  private final Turns turns;
  private final boolean distinct;

  /**
   * Without messages.
   *
   * @param distinct whether equal ones are to be looked for; else there are none
   */
  Sends(
      Table table,
      int number,
      boolean toClients,
      Outgoing outgoing,
      Turns turns,
      boolean distinct) {
    this.distinct = distinct;
    this.table = table;
    this.number = number;
    this.toClients = toClients;
    this.outgoing = outgoing;
    this.turns = turns;
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    turns.count(number);
    if (!Outgoing.vanishes(table.key, 0, toClients)) {
      int row = distinct ? table.add() : table.append(table.key, 0);
      if (row >= 0) {
        outgoing.add(number, row);
      }
    }
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("a standing rule derives what is sent in single ticks only");
  }

  /** The messages of the step have left. */
  void clear() {
    table.clear();
  }
}
