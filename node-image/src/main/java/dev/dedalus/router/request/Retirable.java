package dev.dedalus.router.request;

/** A client connection that the router can ask to end. */
public interface Retirable {
  /** Tells the client, as soon as that fails no request, to connect again. May be called twice. */
  void retire();
}
