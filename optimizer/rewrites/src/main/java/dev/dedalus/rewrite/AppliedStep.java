package dev.dedalus.rewrite;

/** A step that was applied, with the evidence that its precondition holds. */
public record AppliedStep(Step step, Evidence evidence) {}
