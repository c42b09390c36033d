package dev.dedalus.router.access;

/** The result of checking credentials. */
public sealed interface Verdict permits Caller, Rejection {}
