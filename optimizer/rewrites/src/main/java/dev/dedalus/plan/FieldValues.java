package dev.dedalus.plan;

/** The values that a field of a workload's requests takes. */
public sealed interface FieldValues {
  /**
   * A fixed number of values, which recur.
   *
   * @param zipf the value of rank r, from 1, is used in proportion to {@code 1 / r^zipf}; 0 makes
   *     the distribution uniform
   */
  record Recurring(int count, double zipf) implements FieldValues {
    /** The number of values of a string, and of the key by which a request is sharded. */
    public static final int KEYS = 10_000;

    /** The number of values of any other integer. It is small, because rules may loop over it. */
    public static final int INTEGERS = 1_000;

    public static final int COUNT_MAX = 10_000_000;

    /** The largest exponent, with which the first value gets more than 90 % of the requests. */
    public static final int ZIPF_MAX = 4;
  }

  /** A new value in each request. */
  record Unique() implements FieldValues {}

  /**
   * A column of an earlier reply. The request's other fields repeat the fields of the same name in
   * the request that got this reply.
   */
  record FromReply(String column) implements FieldValues {}
}
