package dev.dedalus.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CompletionsTest {
  @Test
  void callbacksThatNeverReturnAreBounded() {
    Completions completions = new Completions();
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    completions.add(end::join);
    for (int i = 1; i < Completions.PENDING_MAX; i++) {
      assertFalse(completions.isFull());
      completions.add(() -> {});
    }
    assertTrue(completions.isFull());
    end.complete(true);
    completions.close();
  }
}
