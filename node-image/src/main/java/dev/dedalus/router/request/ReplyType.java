package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.ClientCodecs;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.DeclaredType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A reply relation, with the data that the router needs to process it.
 *
 * @param number the reply's number in the catalogue
 * @param form the description that clients see
 * @param idColumn the position of the column {@code id}, or -1
 * @param types the declared type of each column
 * @param status the HTTP status
 * @param codec the row encoding, which is the same for nodes and clients
 */
public record ReplyType(
    int number,
    ReplyForm form,
    int idColumn,
    List<DeclaredType> types,
    int status,
    RowCodec codec) {

  /** Returns the reply types of a catalogue, in catalogue order. */
  public static List<ReplyType> of(CheckedProgram program, Catalogue catalogue) {
    ClientCodecs codecs = new ClientCodecs(catalogue);
    Map<String, FieldDetails> details = ProgramCatalogue.details(program);
    List<ReplyType> replies = new ArrayList<>();
    for (ReplyForm form : catalogue.replies()) {
      int number = replies.size();
      FieldDetails declared = details.getOrDefault(form.name(), FieldDetails.NONE);
      List<DeclaredType> types = form.columns().stream().map(declared::type).toList();
      replies.add(
          new ReplyType(
              number, form, form.idColumn(), types, declared.status(), codecs.reply(number)));
    }
    return replies;
  }

  public String name() {
    return form.name();
  }

  /** Returns whether the reply contains the id of the request that it answers. */
  public boolean hasId() {
    return idColumn >= 0;
  }
}
