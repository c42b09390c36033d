package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.DataLink;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.transfer.SimulatedScheduler.SimulatedProcess;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The direct connections between the processes of a {@link SimulatedScheduler}. A process's name is
 * also its host and its fingerprint. Connections can be refused, and can break at any write.
 */
public final class SimulatedDataNetwork {
  private final SimulatedScheduler scheduler;
  private final SplittableRandom random;
  private final Map<String, SimulatedPort> ports = new TreeMap<>();
  private final boolean isEnabled;
  private final int breaksOneIn;
  private final Runnable onRead;

  /**
   * Draws the kind of network: none, as without TLS, a reliable one, or a failing one.
   *
   * @param onRead is called whenever a target asks a source for something directly
   */
  public SimulatedDataNetwork(
      SimulatedScheduler scheduler, SplittableRandom random, Runnable onRead) {
    this.scheduler = scheduler;
    this.random = random;
    this.onRead = onRead;
    this.isEnabled = random.nextInt(4) > 0;
    this.breaksOneIn = random.nextBoolean() ? Integer.MAX_VALUE : 8;
  }

  /** Returns the access of a process. */
  public Supplier<Optional<DataNetwork>> of(String name, SimulatedProcess process) {
    return () -> isEnabled ? Optional.of(new Access(name, process)) : Optional.empty();
  }

  private SimulatedPort port(String host) {
    return ports.computeIfAbsent(host, _ -> new SimulatedPort(scheduler));
  }

  private final class Access implements DataNetwork {
    private final String name;
    private final SimulatedProcess process;

    Access(String name, SimulatedProcess process) {
      this.name = name;
      this.process = process;
    }

    @Override
    public String fingerprint() {
      return name;
    }

    @Override
    public String host() {
      return name;
    }

    @Override
    public Listener listen(Predicate<String> isTrusted) {
      return port(name).listen(process);
    }

    @Override
    public ByteStream connect(DataLink link, int millisMax) throws IOException {
      return new Failing(port(link.host()).connect(millisMax));
    }

    @Override
    public void execute(Runnable task) {
      process.execute(task);
    }
  }

  private final class Failing implements ByteStream {
    private final ByteStream stream;

    Failing(ByteStream stream) {
      this.stream = stream;
    }

    @Override
    public InputStream in() throws IOException {
      return stream.in();
    }

    @Override
    public OutputStream out() throws IOException {
      return new FilterOutputStream(stream.out()) {
        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
          if (random.nextInt(breaksOneIn) == 0) {
            stream.close();
          }
          out.write(bytes, from, length);
          onRead.run();
        }
      };
    }

    @Override
    public void setReadTimeout(int millisMax) throws IOException {
      stream.setReadTimeout(millisMax);
    }

    @Override
    public void close() throws IOException {
      stream.close();
    }
  }
}
