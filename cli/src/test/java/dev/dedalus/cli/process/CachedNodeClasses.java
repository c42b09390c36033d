package dev.dedalus.cli.process;

import java.util.Properties;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes the local clusters of a test class start their nodes as {@link CliProcess} does. */
final class CachedNodeClasses implements BeforeAllCallback, AfterAllCallback {
  private final Properties before = new Properties();

  @Override
  public void beforeAll(ExtensionContext context) {
    before.putAll(System.getProperties());
    System.setProperty("java.class.path", ClassCaches.made().classPath());
    System.setProperty("dedalus.local.classes", ClassCaches.made().shared().toString());
    System.setProperty("dedalus.local.tier", "1");
  }

  @Override
  public void afterAll(ExtensionContext context) {
    System.setProperties(before);
  }
}
