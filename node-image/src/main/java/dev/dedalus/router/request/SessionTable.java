package dev.dedalus.router.request;

import dev.dedalus.engine.storage.Table;
import dev.dedalus.value.Value.ClientValue;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The bounded table of the active sessions whose home is this router. */
final class SessionTable {
  static final int IDLE_MAX = 4_096;

  /** The latest inactive sessions that have answers, such as those between two HTTP batches. */
  private final SequencedMap<ClientValue, Session> idle = new LinkedHashMap<>();

  private final Table places = new Table(2);
  private final int countMax;
  private @Nullable Session[] sessions = new Session[16];

  SessionTable(int countMax) {
    this.countMax = countMax;
  }

  @Nullable Session get(ClientValue client) {
    int place = place(client);
    return place == Table.NONE ? null : sessions[place];
  }

  private int place(ClientValue client) {
    places.key[0] = client.high();
    places.key[1] = client.low();
    return places.find();
  }

  /**
   * Returns the session with this number, and creates it if necessary.
   *
   * @return empty if the table is full
   */
  Optional<Session> getOrOpen(ClientValue client) {
    Session known = get(client);
    if (known != null) {
      return Optional.of(known);
    }
    if (places.size() >= countMax) {
      return Optional.empty();
    }
    Session opened = Objects.requireNonNullElseGet(idle.remove(client), () -> new Session(client));
    int place = places.add();
    if (place >= sessions.length) {
      sessions = Arrays.copyOf(sessions, 2 * place);
    }
    sessions[place] = opened;
    return Optional.of(opened);
  }

  /** Removes a session that has neither a connection nor a request in flight. */
  void closeIfUnused(Session session) {
    int place = session.unused() ? place(session.client()) : Table.NONE;
    if (place != Table.NONE) {
      places.remove(place);
      sessions[place] = null;
      if (session.mayHaveAnswers()) {
        idle.put(session.client(), session);
        if (idle.size() > IDLE_MAX) {
          idle.pollFirstEntry();
        }
      }
    }
  }

  int size() {
    return places.size();
  }
}
