package dev.dedalus.crds;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The schedule of a CronJob. Kubernetes evaluates it with {@code github.com/robfig/cron/v3}, whose
 * dialect differs from those of Java's cron libraries: cron-utils rejects many of its schedules,
 * and takes {@code 3/2} to include Sunday. A stricter check would stall protocols whose schedule
 * works.
 */
public final class CronSchedule {
  /** Kubernetes gives up after this many further years. */
  private static final int YEARS_MAX = 5;

  private static final Map<String, String> MACROS =
      Map.of(
          "@hourly", "0 * * * *",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@weekly", "0 0 * * 0",
          "@monthly", "0 0 1 * *",
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *");

  /** The names in the IANA database that Java leaves out, with Java's names for their rules. */
  private static final Map<String, String> OTHER_ZONES =
      Map.of(
          "EST", "-05:00",
          "HST", "-10:00",
          "MST", "-07:00",
          "ROC", "Asia/Taipei",
          "GMT+0", "Z",
          "GMT-0", "Z",
          "Factory", "Z");

  private final Values minutes;
  private final Values hours;
  private final Values days;
  private final Values months;
  private final Values weekdays;

  private CronSchedule(String[] fields) {
    minutes = new Field("minute", 0, 59, "").parse(fields[0]);
    hours = new Field("hour", 0, 23, "").parse(fields[1]);
    days = new Field("day of the month", 1, 31, "").parse(fields[2]);
    months =
        new Field("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec")
            .parse(fields[3]);
    weekdays = new Field("day of the week", 0, 6, "sun mon tue wed thu fri sat").parse(fields[4]);
  }

  /**
   * Parses a macro or five fields.
   *
   * @throws IllegalArgumentException with advice on the first mistake
   */
  public static CronSchedule parse(String schedule) {
    String[] fields = MACROS.getOrDefault(schedule, schedule).split(" +", -1);
    if (fields.length != 5) {
      throw new IllegalArgumentException(
          "use five fields, or one of " + String.join(", ", new TreeMap<>(MACROS).keySet()));
    }
    return new CronSchedule(fields);
  }

  /** Returns the time zone of a name in the IANA database; empty for any other name. */
  public static Optional<ZoneId> zone(String name) {
    boolean isInJava = ZoneId.getAvailableZoneIds().contains(name) && !name.startsWith("SystemV/");
    return Optional.ofNullable(isInJava ? name : OTHER_ZONES.get(name)).map(ZoneId::of);
  }

  /** Whether any date and time matches, unlike for 31 February. */
  public boolean canFire() {
    // The years that are searched from here include a leap year.
    return next(Instant.EPOCH, ZoneOffset.UTC).isPresent();
  }

  /**
   * Returns the first time after the given one at which the schedule fires. A local time that a
   * change of the clocks skips does not fire, and one that it repeats fires twice.
   */
  public Optional<Instant> next(Instant after, ZoneId zone) {
    LocalDate today = LocalDate.ofInstant(after, zone);
    return today
        .datesUntil(LocalDate.of(today.getYear() + YEARS_MAX + 1, 1, 1))
        .filter(this::matches)
        .flatMap(date ->
            times(date, zone).filter(after::isBefore).min(Comparator.naturalOrder()).stream())
        .findFirst();
  }

  /** If both fields of the day are restricted, either one is enough. */
  private boolean matches(LocalDate date) {
    boolean isDay = days.set().get(date.getDayOfMonth());
    boolean isWeekday = weekdays.set().get(date.getDayOfWeek().getValue() % 7);
    return months.set().get(date.getMonthValue())
        && ((days.isWildcard() || weekdays.isWildcard())
            ? (isDay && isWeekday)
            : (isDay || isWeekday));
  }

  private Stream<Instant> times(LocalDate date, ZoneId zone) {
    Stream<LocalDateTime> local =
        hours.set().stream()
            .boxed()
            .flatMap(hour -> minutes.set().stream().mapToObj(minute -> date.atTime(hour, minute)));
    return local.flatMap(
        time -> zone.getRules().getValidOffsets(time).stream().map(time::toInstant));
  }

  /** The values of a field, and whether it has a wildcard without a step above 1. */
  private record Values(BitSet set, boolean isWildcard) {}

  /** A field, with the names of its values from the lowest one, separated by spaces. */
  private record Field(String noun, int low, int high, String names) {
    Values parse(String list) {
      BitSet set = new BitSet();
      boolean isWildcard = false;
      for (String item : list.split(",", -1)) {
        if (!item.isEmpty()) {
          Values values = item(item);
          set.or(values.set());
          isWildcard |= values.isWildcard();
        }
      }
      return new Values(set, isWildcard);
    }

    /** Parses a value, a range or a wildcard, with an optional step. */
    private Values item(String item) {
      String[] rangeAndStep = item.split("/", -1);
      boolean hasStep = rangeAndStep.length > 1;
      long step = hasStep ? number(rangeAndStep[1]) : 1;
      String[] ends = rangeAndStep[0].split("-", -1);
      boolean isAll = ends[0].equals("*") || ends[0].equals("?");
      long first = isAll ? low : value(ends[0]);
      long last = isAll || (hasStep && ends.length == 1) ? high : value(ends[ends.length - 1]);
      boolean isRange =
          (isAll || ends.length <= 2) && low <= first && first <= last && last <= high;
      if (!isRange || rangeAndStep.length > 2 || step < 1) {
        throw new IllegalArgumentException(advice(item));
      }
      BitSet set = new BitSet();
      for (long value = first; value <= last; value += step) {
        set.set((int) value);
      }
      return new Values(set, isAll && step == 1);
    }

    private long value(String text) {
      int index = List.of(names.split(" ", -1)).indexOf(text.toLowerCase(Locale.ROOT));
      return index < 0 || text.isEmpty() ? number(text) : low + index;
    }

    /** Returns -1 for a text that is not a number. */
    private static long number(String text) {
      return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    private String advice(String item) {
      return ("the %s `%s` must be a value from %d to %d%s, an ascending range or `*`,"
              + " with an optional step such as `/2`")
          .formatted(
              noun,
              item,
              low,
              high,
              names.isEmpty() ? "" : " (" + low + " is " + names.substring(0, 3) + ")");
    }
  }
}
