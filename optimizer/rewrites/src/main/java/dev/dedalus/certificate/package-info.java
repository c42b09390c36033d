/**
 * The independent checker of a plan's certificate.
 *
 * <p>Start at {@link CertificateChecker}. It repeats each step of a plan, verifies the step's
 * preconditions and evidence, and compares the result with the plan. It shares no code with the
 * packages {@code analysis} and {@code rewrite}, which produced the plan, and it rejects any step
 * that it cannot prove.
 */
@NullMarked
package dev.dedalus.certificate;

import org.jspecify.annotations.NullMarked;
