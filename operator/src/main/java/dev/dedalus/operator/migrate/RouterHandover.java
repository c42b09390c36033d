package dev.dedalus.operator.migrate;

import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.fetch.ClientChecks;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Keeps the routers of the previous plan in the Service for {@code
 * spec.access.service.handoverSeconds}, so that a load balancer has targets while it registers the
 * new routers.
 *
 * @param set a StatefulSet of the previous plan
 */
record RouterHandover(Fetched fetched, StatefulSet set) {
  /** The annotation with the time from which the Service has selected the routers of both plans. */
  private static final String SINCE = "dedalus.dev/handover-since";

  /** Whether the set has routers that must stay until {@link #advance} deletes them. */
  boolean isWanted() {
    return seconds() > 0
        && RouterSelector.routers(fetched).contains(set)
        && StatefulSetState.of(set).wanted() > 0
        && !set.isMarkedForDeletion()
        && hasCurrentClientChecks();
  }

  /** Old routers are not updated, so they would bypass access rules that are added meanwhile. */
  private boolean hasCurrentClientChecks() {
    return RouterSelector.routers(fetched).stream()
        .map(ClientChecks::of)
        .allMatch(ClientChecks.of(set)::equals);
  }

  /** Starts or ends the period, and describes it while it lasts. */
  Optional<String> advance(ObjectWriter writer, Instant now) {
    if (RouterSelector.isNarrowed(fetched)) {
      return Optional.of("adding the new routers to the Service");
    }
    Optional<Instant> since = since();
    if (since.isEmpty()) {
      writer.patch(set, now.toString(), "metadata", "annotations", SINCE);
    }
    Instant end = since.orElse(now).plusSeconds(seconds());
    if (now.isBefore(end)) {
      return Optional.of(
          "the old routers forward requests until "
              + end.truncatedTo(ChronoUnit.SECONDS)
              + " (spec.access.service.handoverSeconds)");
    }
    writer.delete(set);
    return Optional.empty();
  }

  private Optional<Instant> since() {
    try {
      return Optional.ofNullable(set.getMetadata().getAnnotations().get(SINCE)).map(Instant::parse);
    } catch (DateTimeParseException edited) {
      return Optional.empty();
    }
  }

  /** Not from the parsed spec, which has only defaults if any field is invalid. */
  private long seconds() {
    return fetched.protocol().getSpec().at("/access/service/handoverSeconds").asLong();
  }
}
