package dev.dedalus.client;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SequencedMap;

/**
 * The requests and replies of a running protocol. Frames identify them by their positions in these
 * lists.
 *
 * @param requests the requests, in program order
 * @param replies the reply relations, sorted by name
 * @param instances the number of logical nodes of each component, in program order
 */
public record Catalogue(
    List<RequestForm> requests, List<ReplyForm> replies, SequencedMap<String, Integer> instances) {
  public Catalogue {
    instances = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(instances));
    requests = List.copyOf(requests);
    replies = List.copyOf(replies);
  }

  /** Creates a catalogue with the instances in the iteration order of any map. */
  public Catalogue(
      List<RequestForm> requests, List<ReplyForm> replies, Map<String, Integer> instances) {
    this(requests, replies, new LinkedHashMap<>(instances));
  }

  /** Returns the number of a request, or -1 if the name is unknown. */
  public int requestNumber(String name) {
    for (int i = 0; i < requests.size(); i++) {
      if (requests.get(i).name().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the number of a reply relation, or -1 if the name is unknown. */
  public int replyNumber(String name) {
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i).name().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns the request with this name.
   *
   * @throws NoSuchElementException if there is no such request; the message lists the valid names
   */
  public RequestForm request(String name) {
    int number = requestNumber(name);
    if (number < 0) {
      throw new NoSuchElementException(
          "no request " + name + "; the requests are: " + String.join(", ", requestNames()));
    }
    return requests.get(number);
  }

  /** Returns the names of all requests, in order. */
  public List<String> requestNames() {
    return requests.stream().map(RequestForm::name).toList();
  }
}
