package dev.dedalus.operator.build;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Identifies an object within a namespace. */
public record ObjectKey(String kind, String name) {
  /** Returns an object's key. */
  public static ObjectKey of(HasMetadata object) {
    return new ObjectKey(object.getKind(), object.getMetadata().getName());
  }

  /** {@code StatefulSet/ledger-leader-0}. */
  @Override
  public String toString() {
    return kind + "/" + name;
  }
}
