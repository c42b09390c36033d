package dev.dedalus.router.binary;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.RequestForm;
import dev.dedalus.router.access.Caller;
import dev.dedalus.router.access.ConnectionAccess;
import dev.dedalus.router.access.Rejection;
import dev.dedalus.router.access.Verdict;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a binary connection. The caller that opens the session owns the connection, and
 * later tokens must identify the same caller. Rejections that a method returns have been recorded.
 */
final class BinaryAuthentication {
  private static final Rejection OTHER_CALLER =
      new Rejection(
          Rejection.Cause.INVALID_TOKEN,
          "the token identifies another caller than the one that opened the session; open a new"
              + " connection for it");

  private final ConnectionAccess access;
  private @Nullable String owner;
  private boolean failedLastCheck;

  BinaryAuthentication(ConnectionAccess access) {
    this.access = access;
  }

  /** Takes a token, and returns a rejection if the connection must close. */
  Optional<Rejection> present(String token) {
    if (owner == null) {
      access.presentToken(token);
      return recorded(access.caller());
    }
    Verdict verdict = access.replaceToken(token);
    if (verdict instanceof Rejection rejection) {
      access.record(rejection);
      return Optional.empty();
    }
    return recorded(asOwner(verdict));
  }

  /** Binds the connection to the caller that its credentials identify, or rejects it. */
  Verdict open() {
    Verdict verdict = access.caller();
    switch (verdict) {
      case Rejection rejection -> access.record(rejection);
      case Caller caller -> {
        owner = caller.name();
        access.accept();
      }
    }
    return verdict;
  }

  /** Returns the names of the requests that the caller may not send at present. */
  List<String> forbidden(Catalogue catalogue) {
    Verdict verdict = current();
    return catalogue.requests().stream()
        .map(RequestForm::name)
        .filter(request ->
            !(verdict instanceof Caller caller
                && access.verdictOn(caller, request) instanceof Caller))
        .toList();
  }

  /** Returns a rejection unless the caller may send a request. */
  Optional<Rejection> authorize(String request) {
    Verdict verdict = current();
    return recorded(verdict instanceof Caller caller ? access.authorize(caller, request) : verdict);
  }

  /** Returns whether the credentials are still valid, and a rule still names the caller. */
  boolean isValid() {
    return current() instanceof Caller;
  }

  /**
   * Performs the periodic check, and returns a rejection if this check and the previous one have
   * failed. A client thus has at least one interval to replace its token.
   */
  Optional<Rejection> check() {
    Verdict verdict = current();
    boolean failedBefore = failedLastCheck;
    failedLastCheck = verdict instanceof Rejection;
    return failedBefore ? recorded(verdict) : Optional.empty();
  }

  private Verdict current() {
    return asOwner(access.caller());
  }

  private Verdict asOwner(Verdict verdict) {
    return verdict instanceof Caller caller && !caller.name().equals(owner)
        ? OTHER_CALLER
        : verdict;
  }

  private Optional<Rejection> recorded(Verdict verdict) {
    if (verdict instanceof Rejection rejection) {
      access.record(rejection);
      return Optional.of(rejection);
    }
    return Optional.empty();
  }
}
