package dev.dedalus.router.succession;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Opened;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.function.Predicate;

/**
 * Maps the numbers of requests and replies between the catalogues of two plans, by name. A request
 * maps only if its fields, and all replies that the next plan can give, have the same encoding.
 */
final class CatalogueMapping {
  /** The number of a request or a reply that the other plan lacks or declares differently. */
  static final int NONE = -1;

  private final Catalogue own;
  private final Catalogue next;
  private final Predicate<String> sameDeclaredTypes;
  private final boolean sameNodes;
  private final int[] requests;
  private final int[] replies;

  CatalogueMapping(Opened ours, Opened theirs) {
    this.own = ours.catalogue();
    this.next = theirs.catalogue();
    this.sameDeclaredTypes =
        name ->
            ours.details()
                .getOrDefault(name, FieldDetails.NONE)
                .types()
                .equals(theirs.details().getOrDefault(name, FieldDetails.NONE).types());
    this.sameNodes =
        List.copyOf(own.instances().entrySet()).equals(List.copyOf(next.instances().entrySet()));
    this.replies = next.replies().stream().mapToInt(this::mapReply).toArray();
    this.requests = own.requests().stream().mapToInt(this::mapRequest).toArray();
  }

  /** Returns the next plan's number for one of this plan's requests. */
  int request(int ownNumber) {
    return requests[ownNumber];
  }

  /** Returns this plan's number for a reply of the next plan. */
  int reply(int nextNumber) {
    return nextNumber >= 0 && nextNumber < replies.length ? replies[nextNumber] : NONE;
  }

  private int mapReply(ReplyForm form) {
    int number = own.replyNumber(form.name());
    return number >= 0
            && sameDeclaredTypes.test(form.name())
            && areSame(own.replies().get(number).columns(), form.columns())
        ? number
        : NONE;
  }

  private int mapRequest(RequestForm form) {
    int number = next.requestNumber(form.name());
    if (number < 0) {
      return NONE;
    }
    RequestForm other = next.requests().get(number);
    boolean same =
        areSame(form.fields(), other.fields())
            && sameDeclaredTypes.test(form.name())
            && form.answered() == other.answered()
            && form.replies().containsAll(other.replies())
            && other.replies().stream().allMatch(name -> reply(next.replyNumber(name)) != NONE);
    return same ? number : NONE;
  }

  private boolean areSame(List<Field> ours, List<Field> theirs) {
    return ours.equals(theirs)
        && (sameNodes || ours.stream().noneMatch(one -> hasNode(one.type())));
  }

  private static boolean hasNode(Type type) {
    return switch (type) {
      case Type.Basic basic -> basic == Type.Basic.NODE;
      case Type.Tuple tuple -> tuple.elements().stream().anyMatch(CatalogueMapping::hasNode);
      case Type.SetOf set -> hasNode(set.element());
    };
  }
}
