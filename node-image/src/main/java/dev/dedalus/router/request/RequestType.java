package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestForm;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.RouterSignals;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.Request.Target;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request relation, with the data that the router needs to process it.
 *
 * @param number the request's number in the catalogue
 * @param form the description that clients see
 * @param request the declaration, which determines the routing
 * @param part the name of the part that reads the request, or of the component if no part does
 * @param instances the number of logical nodes of the component
 * @param rows the builder of the encoded rows
 * @param ranges the fields that have a declared range, in order
 * @param isConsumer whether the request is exempt from the quota, and cannot be a read that stores
 *     a large answer
 * @param causesBacklog whether the request can cause a message on a reliable channel
 */
public record RequestType(
    int number,
    RequestForm form,
    FieldDetails details,
    Request request,
    String part,
    int instances,
    RequestRows rows,
    AnswerSize answerSize,
    List<RangedField> ranges,
    boolean isConsumer,
    boolean causesBacklog) {

  /** A field with a declared range, by its position among the fields that clients send. */
  public record RangedField(int position, IntRange range) {
    static List<RangedField> of(RequestForm form, Request request) {
      List<RangedField> ranged = new ArrayList<>();
      for (int i = 0; i < form.fields().size(); i++) {
        IntRange range = request.ranges().get(form.fields().get(i).name());
        if (range != null) {
          ranged.add(new RangedField(i, range));
        }
      }
      return List.copyOf(ranged);
    }
  }

  /** Returns the request types of a placement, in catalogue order. */
  public static List<RequestType> of(Placement placement, Catalogue catalogue) {
    List<RequestType> entries = new ArrayList<>();
    Map<String, FieldDetails> details = ProgramCatalogue.details(placement.program());
    Set<String> sending = RouterSignals.causesOfBacklog(placement.program());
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
                  || ServiceContract.isService(placement.program()));
      entries.add(
          new RequestType(
              number,
              catalogue.requests().get(number),
              details.getOrDefault(request.relation(), FieldDetails.NONE),
              request,
              part,
              placement.program().component(request.component()).instances(),
              new RequestRows(relation, catalogue),
              answerSize,
              RangedField.of(catalogue.requests().get(number), request),
              isConsumer,
              sending.contains(request.relation())));
    }
    return entries;
  }

  /**
   * Returns the refusal of fields that violate a range, or that are no valid lists or optional
   * values.
   *
   * @param given the validated fields in the wire encoding, whose position does not change
   */
  public Optional<Answer.Refused> refusal(WireInput given) {
    if (!details.types().isEmpty()) {
      Row row =
          rows.fields()
              .row(new WireInput(given.array(), given.position(), given.position() + given.left()));
      for (int i = 0; i < row.arity(); i++) {
        Field field = form.fields().get(i);
        if (!details.type(field).accepts(row.get(i))) {
          return Optional.of(
              new Answer.Refused(
                  RefusalReason.INVALID,
                  field.name()
                      + " has a list that is not numbered from 0, or several elements in an optional value"));
        }
      }
    }
    return RangeViolation.find(this, given).map(RangeViolation::refusal);
  }

  /** Returns whether the program may store the answer to such a request. */
  public boolean storesAnswer() {
    return answerSize != AnswerSize.NONE;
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
