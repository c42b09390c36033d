package dev.dedalus.client;

import dev.dedalus.frame.RowCodec;
import dev.dedalus.value.Row;
import java.util.List;

/** The codecs for request fields and reply columns, indexed by catalogue number. */
public final class ClientCodecs {
  private final List<RequestForm> forms;
  private final RowCodec[] requests;
  private final RowCodec[] replies;

  /** Creates the codecs for a catalogue. */
  public ClientCodecs(Catalogue catalogue) {
    forms = catalogue.requests();
    requests =
        catalogue.requests().stream()
            .map(form -> codec(catalogue, form.fields()))
            .toArray(RowCodec[]::new);
    replies =
        catalogue.replies().stream()
            .map(form -> codec(catalogue, form.columns()))
            .toArray(RowCodec[]::new);
  }

  private static RowCodec codec(Catalogue catalogue, List<Field> fields) {
    return new RowCodec(fields.stream().map(Field::type).toList(), catalogue.instances());
  }

  /** Returns the codec for a request's fields. The number must exist in the catalogue. */
  public RowCodec request(int number) {
    return requests[number];
  }

  /**
   * Checks the fields of a request. The number must exist in the catalogue.
   *
   * @throws IllegalArgumentException if the number or the types of the fields are wrong
   */
  void check(int number, Row fields) {
    RequestForm form = forms.get(number);
    List<Field> declared = form.fields();
    if (fields.arity() != declared.size()) {
      throw new IllegalArgumentException(
          form.name() + " has " + declared.size() + " fields, not " + fields.arity());
    }
    for (int i = 0; i < declared.size(); i++) {
      if (!requests[number].accepts(i, fields.get(i))) {
        String type = declared.get(i).type().toString();
        throw new IllegalArgumentException(
            "field %s of request %s must be of type %s%s"
                .formatted(
                    declared.get(i).name(),
                    form.name(),
                    type,
                    type.contains("string") ? ", with valid Unicode" : ""));
      }
    }
  }

  /** Returns the codec for a reply's columns. The number must exist in the catalogue. */
  public RowCodec reply(int number) {
    return replies[number];
  }

  /** Returns the number of request types. */
  public int requests() {
    return requests.length;
  }

  /** Returns the number of reply relations. */
  public int replies() {
    return replies.length;
  }
}
