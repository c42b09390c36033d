package dev.dedalus.crds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A text that people may write as a number too, as in a pod: {@code cpu: 0.5}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Quantity {
  /** What it may be where no pattern of the field's own says so. */
  String PATTERN = "[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?";

  /** The smallest number that the API server accepts. The manifest reader does not enforce it. */
  int schemaMinimum() default 0;

  /**
   * A pattern for the API server that is stricter than the reader's; empty if there is none. The
   * API server applies it only to a value that changes, so stored resources stay valid.
   */
  String schemaPattern() default "";
}
