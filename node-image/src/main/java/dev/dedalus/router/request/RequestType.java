package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.RequestForm;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.Request.Target;
import dev.dedalus.semantics.StoredAnswers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A request relation, with the data that the router needs to process it.
 *
 * @param number the request's number in the catalogue
 * @param form the description that clients see
 * @param request the declaration, which determines the routing
 * @param part the name of the part that reads the request, or of the component if no part does
 * @param instances the number of logical nodes of the component
 * @param rows the builder of the encoded rows
 * @param isConsumer whether the request is exempt from the quota, and cannot be a read that stores
 *     a large answer
 */
public record RequestType(
    int number,
    RequestForm form,
    Request request,
    String part,
    int instances,
    RequestRows rows,
    AnswerSize answerSize,
    boolean isConsumer) {

  /** Returns the request types of a placement, in catalogue order. */
  public static List<RequestType> of(Placement placement, Catalogue catalogue) {
    List<RequestType> entries = new ArrayList<>();
    for (Request request : placement.program().requests()) {
      Relation relation =
          Optional.ofNullable(placement.program().globals().get(request.relation())).orElseThrow();
      String part =
          placement.partsOf(request.component()).stream()
              .filter(candidate -> candidate.reads(request.relation()))
              .map(Part::name)
              .findFirst()
              .orElse(request.component());
      int number = entries.size();
      AnswerSize answerSize = AnswerSize.of(placement.program(), catalogue.requests().get(number));
      boolean isConsumer =
          request.exemptFromQuota()
              && (answerSize != AnswerSize.VARIABLE
                  || StoredAnswers.excludeReads(placement.program(), request.component()));
      entries.add(
          new RequestType(
              number,
              catalogue.requests().get(number),
              request,
              part,
              placement.program().component(request.component()).instances(),
              new RequestRows(relation, catalogue),
              answerSize,
              isConsumer));
    }
    return entries;
  }

  /** Returns whether the router may send a request again whose outcome is unknown. */
  boolean isRepeatable() {
    return request.target() == Target.ANY;
  }

  /** Returns whether the router may choose among several instances. */
  boolean hasChoice() {
    return request.target() == Target.ANY && instances > 1;
  }
}
