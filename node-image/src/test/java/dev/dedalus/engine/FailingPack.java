package dev.dedalus.engine;

import dev.dedalus.function.ProgramFunction;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Replaces the language's {@code pack}, and always fails. */
public final class FailingPack implements ProgramFunction {
  @Override
  public String name() {
    return "pack";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.of(Type.Basic.INT));
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.BYTES);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    throw new IllegalStateException("called");
  }

  /** Returns a class loader in which this function is installed, through a file in a directory. */
  public static URLClassLoader install(Path directory) throws IOException {
    Path services = Files.createDirectories(directory.resolve("META-INF/services"));
    Files.writeString(
        services.resolve(ProgramFunction.class.getName()), FailingPack.class.getName());
    return new URLClassLoader(
        new URL[] {directory.toUri().toURL()}, FailingPack.class.getClassLoader());
  }
}
